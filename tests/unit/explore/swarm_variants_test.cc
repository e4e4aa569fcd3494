// The variants of the default swarm (variants.h), observed in the runs that a campaign makes.
#include <gtest/gtest.h>

#include <set>
#include <span>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/steps/quiet_scenario.h"
#include "tests/unit/explore/default_runs.h"

namespace ordain {
namespace {

using default_runs::DefaultRuns;
using default_runs::raft_under;

constexpr uint64_t kFirstVariant = 100, kRuns = 300;

// Returns the indexes of the variants whose faults contain this text.
std::vector<uint64_t> with_swarm(const DefaultRuns& runs, const std::string& text = "") {
  return runs.select(
      [&](const GuidedRun& run) {
        const Scenario& scenario = run.scenario();
        const bool is_intense = is_listed("a few intense faults", scenario.drawn);
        if (!is_intense && !is_listed("safety only", scenario.drawn)) return false;
        std::string faults;
        for (const char* key : {is_intense ? "faults" : "swarm", "network", "disk"}) {
          if (const Value* part = scenario.tree.find(key)) faults += write_value_inline(*part);
        }
        return faults.find(text) != std::string::npos;
      },
      kRuns);
}

Scenario scenario_of(const DefaultRuns& runs, uint64_t index) {
  const RunOrder order = runs.order(index);
  return GuidedRun(order).scenario();
}

DefaultRuns raft_without(const std::string& kinds) {
  return DefaultRuns(raft_under(R"({"base": "default", "without": [)" + kinds + "]}"));
}

TEST(SwarmVariants, TakeAShareOfTheRunsAfterTheFirstHundred) {
  const std::vector<uint64_t> indexes = with_swarm(DefaultRuns(raft_under("default")));
  ASSERT_GE(indexes.size(), (kRuns - kFirstVariant) / 4);
  EXPECT_LE(indexes.size(), (kRuns - kFirstVariant) / 2);
  EXPECT_GE(indexes.front(), kFirstVariant);
}

TEST(SwarmVariants, SpreadDelaysOverSeveralPowersOfTenAndRestartOften) {
  const DefaultRuns runs(raft_under("default", {"/duration=5s"}));
  const std::vector<uint64_t> indexes = with_swarm(runs, R"("table")");
  ASSERT_GE(indexes.size(), 3U);
  std::set<size_t> digits;  // of the delays in milliseconds
  uint64_t crashes = 0;
  for (const uint64_t index : std::span(indexes).first(3)) {
    for (const TraceEvent& event : runs.replayed(index)) {
      if (event.kind == EventKind::send) digits.insert(std::to_string(event.b / 1'000'000).size());
      if (event.kind == EventKind::crash) ++crashes;
    }
  }
  EXPECT_TRUE(digits.contains(1) && digits.contains(2) && digits.contains(3));
  EXPECT_GE(crashes, 100U);
}

TEST(SwarmVariants, ChangeLeadersUnderFewOperationsAndWithholdTypesOfMessage) {
  const DefaultRuns runs(raft_under("default", {"/duration=5s"}));
  for (const char* fault : {R"("loss")", R"("drop")"}) {
    const uint64_t index = with_swarm(runs, fault).at(0);
    const Scenario scenario = scenario_of(runs, index);
    EXPECT_LE(scenario.group().plan.operations, 8U);
    const std::vector<TraceEvent> trace = runs.replayed(index);
    const auto is_crash = [](const TraceEvent& event) { return event.kind == EventKind::crash; };
    const auto is_healing = [](const TraceEvent& event) {
      return event.kind == EventKind::phase && event.a > 0;
    };
    // The liveness check shuts down a minority.
    const auto healing = std::find_if(trace.begin(), trace.end(), is_healing);
    EXPECT_TRUE(std::none_of(trace.begin(), healing, is_crash)) << fault;
  }
}

TEST(SwarmVariants, LeaveOutWhatTheScenarioDoes) {
  const DefaultRuns all(raft_under("default"));
  for (const auto& [kind, text] : {std::pair("crashes", "crash"),
                                   {"long_delays", "table"},
                                   {"partitions", "isolate"},
                                   {"loss", "loss"},
                                   {"loss", "drop"}}) {
    EXPECT_FALSE(with_swarm(all, text).empty()) << text;
    const DefaultRuns without = raft_without('"' + std::string(kind) + '"');
    EXPECT_FALSE(with_swarm(without).empty()) << kind;
    EXPECT_TRUE(with_swarm(without, text).empty()) << text;
  }
  EXPECT_TRUE(with_swarm(DefaultRuns(raft_under("default", {"/network/loss=0%"})), "drop").empty());
  const DefaultRuns kills(raft_under(R"({"base": "default", "stops": "kill"})"));
  EXPECT_TRUE(with_swarm(kills, "crash").empty());
  const DefaultRuns chosen(raft_under("default", {R"(/clients={"count": 4, "operations": 50})"}));
  const Scenario scenario = scenario_of(chosen, with_swarm(chosen, "isolate").at(0));
  EXPECT_EQ(scenario.group().plan.clients, 4U);
  EXPECT_EQ(scenario.group().plan.operations, 50U);
}

TEST(SwarmVariants, FollowTheTimeScale) {
  const auto shortest_period = [](const std::vector<std::string>& settings) {
    const DefaultRuns runs(load_scenario(R"({"protocol": "raft", "nodes": 3, "swarm": "default"})",
                                         "t.json", builtin_registry(), settings));
    const Scenario scenario = scenario_of(runs, with_swarm(runs, "isolate").at(0));
    return scenario.faults.at(0).trigger.every_low;
  };
  EXPECT_GE(shortest_period({R"(/config={"election_timeout": ["15s", "30s"], "heartbeat": "5s"})"}),
            shortest_period({}) * 10);
}

// Without the swarm's pauses, the shrinker would have to keep every timer punctual.
TEST(SwarmVariants, KeepWhatTheShrinkerMayDo) {
  const DefaultRuns runs(raft_under("default"));
  const Scenario variant = scenario_of(runs, with_swarm(runs, "table").at(0));
  const std::vector<bool> punctual =
      stepwise::punctual_nodes(variant, variant, prepare_run(variant, builtin_registry()).spec);
  EXPECT_FALSE(punctual.at(0));
}

TEST(SwarmVariants, AreLeftOutOfOtherSwarms) {
  const auto has_none = [](const DefaultRuns& runs) { return with_swarm(runs).empty(); };
  EXPECT_TRUE(has_none(DefaultRuns(raft_under(R"({"base": "default", "only": ["crash"]})"))));
  EXPECT_TRUE(has_none(DefaultRuns(raft_under(R"({"base": "default", "chance": "0%"})"))));
  EXPECT_TRUE(has_none(DefaultRuns(raft_under(R"({"loss": ["1%", "20%"]})"))));
}

TEST(SwarmVariants, CheckOnlySafetyUnderAFaultThatStopsProgress) {
  const auto commit_under = [](const std::string& swarm) {
    return DefaultRuns(load_scenario(R"({"protocol": "two_phase_commit", "nodes": 3})", "t.json",
                                     builtin_registry(), {"/swarm=" + swarm}));
  };
  const DefaultRuns runs = commit_under("default");
  const std::vector<uint64_t> indexes = with_swarm(runs, "bit_rot");
  ASSERT_FALSE(indexes.empty());
  for (const uint64_t index : indexes) EXPECT_FALSE(scenario_of(runs, index).liveness.on);
  EXPECT_FALSE(runs.replayed(indexes.front()).empty());
  EXPECT_FALSE(scenario_of(runs, 0).swarm.bit_rot);
  EXPECT_TRUE(with_swarm(commit_under(R"({"base": "default", "without": ["bit_rot"]})"), "bit_rot")
                  .empty());
}

TEST(ServedKeys, AreReadInSomeLaterRunsOfAnySwarm) {
  const Scenario scenario = load_scenario(
      R"({"protocol": "two_phase_commit", "nodes": 3, "duration": "1s", "clients": {"count": 2},
          "swarm": {"loss": ["1%", "5%"]}})",
      "t.json", builtin_registry());
  const auto serves = [](const GuidedRun& run) {
    return run.scenario().tree.at_pointer("/clients/liveness_keys") != nullptr;
  };
  const DefaultRuns runs(scenario);
  const std::vector<uint64_t> indexes = runs.select(serves, kRuns);
  ASSERT_GE(indexes.size(), 20U);
  EXPECT_GE(indexes.front(), kFirstVariant);
  EXPECT_FALSE(runs.replayed(indexes.front()).empty());
  const Scenario with_deadline =
      read_scenario(scenario.tree, "t.json", builtin_registry(), {R"(/liveness={"bound": "3s"})"});
  EXPECT_TRUE(DefaultRuns(with_deadline).select(serves, kRuns).empty());
}

}  // namespace
}  // namespace ordain
