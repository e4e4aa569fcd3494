// The protocol in tickets/ keeps what it promises, and its mutant is found.
#include <gtest/gtest.h>

#include <string>

#include "protocols/raft/registration.h"
#include "sim/explore/exhaustive/search.h"
#include "sim/scenario/scenario.h"
#include "tests/guide/tickets/registration.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain {
namespace {

const Registry& registry() {
  static const Registry only = [] {
    Registry out;
    raft::register_protocol(out);
    tickets::register_protocol(out);
    tickets::register_replicated(out);
    return out;
  }();
  return only;
}

std::string text_of(const std::string& path) {
  return test::read_text(test::source_dir() + "/" + path);
}

Scenario load(const std::string& name, const std::vector<std::string>& settings = {}) {
  const std::string path = "tests/guide/tickets/" + name + ".json";
  return load_scenario(text_of(path), path, registry(), settings);
}

TEST(Guide, NoTicketIsDrawnTwiceWhateverCrashes) {
  const RunSpec spec = make_run_spec(load("crashes"), registry());
  uint64_t drawn = 0, recoveries = 0;
  for (uint64_t seed = 1; seed <= 300; ++seed) {
    const RunResult result = run(spec, seed);
    ASSERT_EQ(result.verdict, Verdict::pass) << "seed " << seed;
    drawn += result.operations.ok;
    recoveries += result.probes.at("went_on");
  }
  EXPECT_GT(drawn, 300u * 30) << "half of what clients ask for";
  EXPECT_GT(recoveries, 300u);
}

TEST(Guide, TheSameServerOverRaftKeepsItsPromises) {
  const RunSpec spec = make_run_spec(load("replicated"), registry());
  uint64_t drawn = 0, crashes = 0;
  for (uint64_t seed = 1; seed <= 100; ++seed) {
    const RunResult result = run(spec, seed);
    ASSERT_EQ(result.verdict, Verdict::pass) << "seed " << seed;
    drawn += result.operations.ok;
    crashes += result.faults.at("crash");
  }
  EXPECT_GT(drawn, 100u * 50);
  EXPECT_GT(crashes, 100u * 5);
}

TEST(Guide, AnAnswerBeforeTheWriteIsFound) {
  const Scenario scenario = load("answers_early");
  const RunResult result = run(make_run_spec(scenario, registry()), scenario.seed);
  ASSERT_EQ(result.verdict, Verdict::violation);
  EXPECT_EQ(result.violations[0].property, "drawn_once");
  EXPECT_NE(result.violations[0].reason.find("was drawn by c"), std::string::npos);
}

TEST(Guide, EveryScheduleOfTwoTicketsAndACrashAgrees) {
  const std::vector<std::string> two{"/clients/operations=2"};
  const Scenario correct = load("crashes", two), broken = load("answers_early", two);
  const ExploreResult all = explore(make_run_spec(correct, registry()), correct.explore);
  EXPECT_TRUE(all.complete());
  EXPECT_TRUE(all.violations.empty());
  const ExploreResult found = explore(make_run_spec(broken, registry()), broken.explore);
  ASSERT_EQ(found.violations.size(), 1u);
  EXPECT_EQ(found.violations[0].violation.property, "drawn_once");
}

}  // namespace
}  // namespace ordain
