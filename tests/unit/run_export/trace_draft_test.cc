#include "sim/run/export/trace_draft.h"

#include <gtest/gtest.h>

#include <system_error>

namespace ordain::test {
namespace {

TEST(TraceDraft, PiecesLeaveTheMemoryAndComeBackInTheirOrder) {
  constexpr uint64_t kPieces = 3000;
  std::FILE* file = std::tmpfile();
  TraceDraft draft(file);
  for (uint64_t i = 0; i < kPieces; ++i) draft.add({i}, std::string(i, 'x'));
  EXPECT_GT(std::ftell(file), 4'400'000);  // of 4.5 MB
  for (int pass = 0; pass < 2; ++pass) {
    uint64_t next = 0;
    draft.for_each([&](const TraceDraft::Label& label, std::string_view text) {
      EXPECT_EQ(label.event, next);
      EXPECT_EQ(text, std::string(next++, 'x'));
    });
    EXPECT_EQ(next, kPieces);
  }
  std::fclose(file);
}

TEST(TraceDraft, AFailedWriteIsReportedAtTheEnd) {
  std::FILE* file = std::fopen("/dev/null", "rb");
  TraceDraft draft(file);
  draft.add({}, std::string(100'000, 'x'));
  EXPECT_THROW(draft.for_each([](const auto&, std::string_view) {}), std::system_error);
  std::fclose(file);
}

}  // namespace
}  // namespace ordain::test
