// Only the table of rules decides a status (sim/check/conclusion). Other code may compare one with
// an enumerator, but gets it from a Conclusion.
#include <gtest/gtest.h>

#include <algorithm>
#include <cctype>

#include "tests/support/paths.h"
#include "tests/tidy/source_tree.h"

namespace ordain::tidy {
namespace {

std::vector<Finding> check_statuses(const SourceFile& file) {
  std::vector<Finding> out;
  const std::string code = code_only(file.text);
  for (size_t at = 0; (at = code.find("Status::", at)) != code.npos; ++at) {
    std::string_view before = std::string_view(code).substr(0, at);
    if (at > 0 && std::isalpha(before.back() & 0xFF) != 0) continue;  // another type
    if (before.ends_with("api::")) before.remove_suffix(5);
    before = before.substr(0, before.find_last_not_of(" \n") + 1);
    if (before.ends_with("==") || before.ends_with("!=") || before.ends_with("case")) continue;
    out.push_back({file.path, 1 + static_cast<int>(std::count(before.begin(), before.end(), '\n')),
                   "the code makes a status; add a reason to a Conclusion instead"});
  }
  return out;
}

TEST(Statuses, AssignmentsAreFound) {
  const auto found = [](const std::string& text) {
    return check_statuses({"tools/x.cc", text}).size();
  };
  EXPECT_EQ(found("run.status = api::Status::undecided; return ok ? Status::passed : s;"), 2U);
  EXPECT_EQ(found("if (s ==\n api::Status::passed) t = TestStatus::failed;"), 0U);
}

// The public headers have the defaults of released fields, and the status of a checker's answer.
TEST(Statuses, OnlyConclusionsMakeThem) {
  const std::vector<SourceFile> files = read_cpp(test::source_dir());
  ASSERT_GT(files.size(), 100U);
  for (const SourceFile& file : files) {
    const auto is_in = [&](const char* folder) { return file.path.starts_with(folder); };
    if (is_in("sim/check/conclusion/") || is_in("tools/library/ordain/")) continue;
    if (!is_in("sim/") && !is_in("tools/")) continue;
    EXPECT_EQ(report(check_statuses(file)), "");
  }
}

}  // namespace
}  // namespace ordain::tidy
