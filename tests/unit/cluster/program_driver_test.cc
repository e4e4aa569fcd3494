#include "sim/program/program_driver.h"

#include <gtest/gtest.h>

namespace ordain::hosting {
namespace {

std::string description_of_text(const std::string& text) {
  ProgramOutput output;
  output.pieces.emplace_back().text = text;
  return ProgramDriver::describe(output);
}

TEST(ProgramDriver, DescribesALongLineBrieflyButNoticesEveryChange) {
  const std::string line = std::string(3000, 'a') + '\n';
  const std::string description = description_of_text(line);
  EXPECT_LT(description.size(), 1000u);
  for (size_t i = 0; i < line.size(); ++i) {
    std::string changed = line;
    changed[i] = 'b';
    ASSERT_NE(description_of_text(changed), description) << i;
  }
}

}  // namespace
}  // namespace ordain::hosting
