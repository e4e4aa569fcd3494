// The repros of the library's searches.
#include <gtest/gtest.h>
#include <ordain/api.h>

#include <filesystem>

#include "tests/support/process.h"

namespace ordain {
namespace {

Scenario revoting_raft(const std::string& keys) {
  return api::load_text(
      builtin_registry(),
      R"({"protocol": "raft", "nodes": 3, "mutants": ["rf.revote"], )" + keys + "}");
}

constexpr const char* kDeepElections =
    R"("explore": {"timers": {"election": 2, "heartbeat": 0}, "order": "depth_first"})";

TEST(SavedSearch, TheViolationIsThatOfTheTimedRun) {
  const api::ExploreOutcome found = api::explore(builtin_registry(), revoting_raft(kDeepElections));
  const api::Counterexample& path = found.counterexamples.at(0);
  const api::RunOutcome again = api::run(builtin_registry(), path.timed_run.value());
  EXPECT_EQ(again.result.violations.at(0).event, path.violation.event);
}

TEST(SavedSearch, ThrowsIfItsFileCanNoLongerBeWritten) {
  const test::TemporaryFolder folder;
  const auto losing_folder = [&](auto options) {
    std::filesystem::create_directory(folder.path("out"));
    options.save_as = folder.path("out/repro.json");
    options.on_start = [&](const Scenario&) { std::filesystem::remove(folder.path("out")); };
    return options;
  };
  const Scenario model = revoting_raft(kDeepElections),
                 story =
                     revoting_raft(R"("events": [{"put": {"x": 1}}, {"get": "x", "expect": 2}])");
  EXPECT_THROW(api::explore(builtin_registry(), model, losing_folder(api::ExploreOptions{})),
               InputError);
  EXPECT_THROW(
      api::explore_story(builtin_registry(), story, losing_folder(api::ExploreStoryOptions{})),
      InputError);
}

}  // namespace
}  // namespace ordain
