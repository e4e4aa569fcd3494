// The deliveries that a search skips show nothing that the others do not.
#include <gtest/gtest.h>

#include "tests/support/naive_exploration.h"
#include "tests/support/register_paxos.h"
#include "tests/unit/explore_exhaustive/small_scope.h"

namespace ordain {
namespace {

using test::IdleDeliveries;

// What stays under way keeps no violation away, and brings none sooner.
void expect_same_verdicts(const std::string& members) {
  const Scenario scenario = load_scenario(R"({"name": "small", "nodes": 3, )" + members + "}",
                                          "test", builtin_registry());
  const RunSpec spec = test::spec_of(scenario);
  const auto whole = test::naive_exploration(spec, scenario.explore, IdleDeliveries::made);
  const ExploreResult result = explore(spec, scenario.explore);
  EXPECT_LT(result.states, whole.states) << members;
  ASSERT_EQ(result.violations.empty(), whole.violated.empty()) << members;
  for (const FoundViolation& found : result.violations) {
    EXPECT_TRUE(whole.violated.contains(found.violation.property)) << members;
    EXPECT_EQ(found.path.steps.size(), whole.violated_at) << members;
  }
  if (!whole.violated.empty()) return;
  for (const std::string& probe : whole.probes) EXPECT_TRUE(result.probes.at(probe)) << probe;
}

TEST(IdleDeliveries, ChangeNoVerdict) {
  const std::string raft = R"("protocol": "raft", "explore": {"timers": {"heartbeat": 0, )";
  expect_same_verdicts(raft + R"("election": 1}, "crashes": 1, "depth": 6})");
  expect_same_verdicts(raft + R"("election": 2}}, "mutants": ["rf.revote"],
                                 "properties": ["election_safety"])");
  expect_same_verdicts(R"("protocol": "paxos", "config": {"proposers": 2, "learners": 2},
      "clients": {"count": 2, "operations": 2}, "mutants": ["px.ignore_accepted"],
      "explore": {"timers": {"think": 2}, "timeouts": 0})");
}

// Behind an idle message on a FIFO link others wait.
TEST(IdleDeliveries, ArriveOnFifoLinks) {
  RunSpec fifo = test::register_paxos::spec(3, 1);
  fifo.network.all.fifo = true;
  const test::NaiveResult whole = test::naive_exploration(fifo, {}, IdleDeliveries::made);
  const ExploreResult result = explore(fifo, {});
  EXPECT_EQ(result.states, whole.states);
  EXPECT_EQ(result.transitions, whole.transitions);
}

}  // namespace
}  // namespace ordain
