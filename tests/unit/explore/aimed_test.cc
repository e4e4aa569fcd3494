#include "sim/explore/strategy/aimed.h"

#include <gtest/gtest.h>

#include <map>
#include <set>

#include "protocols/builtin.h"
#include "sim/explore/campaign/run_one.h"
#include "sim/scenario/prepared_run.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tests/support/samples.h"

namespace ordain {
namespace {

Scenario raft_with(const std::string& keys) {
  const std::string text = R"({"name": "aims", "protocol": "raft", "nodes": 3, "duration": "2s",
      "clients": {"count": 1, "operations": 10}, )" +
                           keys + "}";
  return load_scenario(text, "aims.json", builtin_registry());
}

// Returns the runs as their repros replay them. A limit makes each undecided, so that it is saved.
std::vector<RunResult> replayed_aimed_runs(const Scenario& scenario, uint64_t runs) {
  const Scenario limited =
      read_scenario(scenario.tree, scenario.source, builtin_registry(), {"/limits/events=600"});
  Aimed strategy;
  std::vector<RunResult> out;
  for (uint64_t index = 0; index < runs; ++index) {
    const RunSummary summary = run_one({limited, builtin_registry(), strategy, index, index + 1});
    strategy.learn(summary.learned);
    if (summary.verdict == Verdict::pass) continue;
    EXPECT_TRUE(summary.verified) << summary.divergence;
    const Value repro = make_campaign_repro(limited, builtin_registry(), summary);
    const Scenario saved = load_scenario(write_scenario(repro), "repro.json", builtin_registry());
    RunOptions traced;
    traced.record_trace = true;
    out.push_back(run(prepare_run(saved, builtin_registry()).spec, saved.seed, traced));
    EXPECT_EQ(out.back().digest, summary.digest) << scenario.source << ", run " << index;
  }
  return out;
}

bool is_aimed(const StruckFault& fault) {
  return fault.id.rule >= 5000 && fault.id.rule < kFirstSwarmRule;
}

std::vector<Time> at_ms(const std::vector<int64_t>& times) {
  std::vector<Time> out;
  out.reserve(times.size());
  for (const int64_t ms : times) out.push_back(Time{} + milliseconds(ms));
  return out;
}

TEST(FaultSpacing, AllowsOnlyWhatTheRuleCouldDoWithSomeFiringsLeftOut) {
  FaultSpacing spacing{Time{} + seconds(1), milliseconds(100), milliseconds(120), 0};
  EXPECT_TRUE(spacing.allows(at_ms({1100, 1220, 1430})));
  EXPECT_FALSE(spacing.allows(at_ms({900})));
  EXPECT_FALSE(spacing.allows(at_ms({1100, 1199})));
  EXPECT_FALSE(spacing.allows(at_ms({1150}))) << "between its first and second firing";
  spacing.times = 3;
  EXPECT_FALSE(spacing.allows(at_ms({1100, 1220, 1430}))) << "that is its fourth firing";
}

TEST(FaultSources, AreTheRecurringFaultsAndNoRepairs) {
  const Scenario scenario = raft_with(R"("faults": [
      {"at": "1s", "crash": "any", "for": "1s"},
      {"when": {"fact": "elected", "times": 0}, "crash": "reporter", "for": "1s"},
      {"every": "1s", "restart": "crashed"},
      {"every": "1s", "link": {"from": "all", "to": "all", "loss": "0%"}},
      {"every": "5s", "pause": "any", "for": "1s"},
      {"every": "1s", "pause": "any", "for": "100ms"},
      {"every": "1s", "partition": "random", "for": "2s"}],
      "swarm": {"chance": "0%", "faults": [{"every": "1s", "crash": "all", "for": "1s"}]})");
  const std::vector<FaultSource> sources = fault_sources(scenario, builtin_registry());
  ASSERT_EQ(sources.size(), 2U);
  EXPECT_EQ(sources[0].place, 5U);
  EXPECT_TRUE(sources[0].is_limited()) << "short pauses must not add up to a long one";
  EXPECT_FALSE(sources[1].is_limited());
}

TEST(Aimed, KeepsTheSpacingCountAndTargetsOfCrashes) {
  const Scenario scenario = raft_with(R"("faults": [
      {"every": ["150ms", "400ms"], "times": 3, "crash": "any", "for": ["50ms", "100ms"]},
      {"at": "1ms", "clock": {"target": "any", "jump": ["1ms", "2ms"]}}])");
  uint64_t aimed = 0;
  for (const RunResult& result : replayed_aimed_runs(scenario, 40)) {
    Time previous;
    uint64_t crashes = 0;
    for (const StruckFault& fault : result.struck) {
      if (fault.action.as<faults::Clock>() != nullptr) continue;
      ASSERT_NE(fault.action.as<faults::Crash>(), nullptr);
      ASSERT_EQ(fault.nodes.size(), 1U);
      EXPECT_LT(fault.nodes[0].value, 3U) << "a client is not one of \"any\"";
      EXPECT_GE(fault.time - previous, milliseconds(150));
      EXPECT_TRUE(fault.lasts >= milliseconds(50) && fault.lasts <= milliseconds(100));
      EXPECT_LE(++crashes, 3U);
      previous = fault.time;
      aimed += is_aimed(fault) ? 1 : 0;
    }
  }
  EXPECT_GE(aimed, 10U);
}

TEST(Aimed, LeavesANamedTargetAsItIs) {
  const Scenario scenario = raft_with(
      R"("swarm": {"faults": [{"every": ["50ms", "1s"], "pause": "n2", "for": "100ms"}]})");
  std::set<uint32_t> paused;
  for (const RunResult& result : replayed_aimed_runs(scenario, 20)) {
    for (const StruckFault& fault : result.struck) {
      if (is_aimed(fault)) paused.insert(fault.nodes.front().value);
    }
  }
  EXPECT_EQ(paused, std::set<uint32_t>{1});
}

TEST(Aimed, SavesRunsOfEveryKindOfFaultThatReplay) {
  for (const char* name : {"raft/swarm.json", "raft/default_swarm.json", "groups/swarm.json",
                           "sharded_store/swarm_groups.json", "three_phase_commit/swarm.json"}) {
    const std::string path = test::source_dir() + "/scenarios/" + name;
    const Scenario scenario = load_scenario(test::read_text(path), path, builtin_registry());
    EXPECT_FALSE(replayed_aimed_runs(scenario, 12).empty()) << name;
  }
}

TEST(Aimed, AddsLateCopiesOnlyWithinTheTailOfALinkThatDuplicates) {
  const std::string tail =
      R"("delay": {"bimodal": {"fast": ["1ms", "5ms"], "slow": ["100ms", "300ms"],
                               "ratio": "1%"}})";
  const auto most_copies = [](const std::string& network) {
    const Scenario scenario = raft_with(R"("network": {)" + network + "}");
    uint64_t most = 0;
    for (const RunResult& result : replayed_aimed_runs(scenario, 10)) {
      most = std::max(most, result.messages.duplicated);
      for (const TraceEvent& event : result.trace) {
        if (event.kind != EventKind::duplicate) continue;
        EXPECT_LE(event.b, static_cast<uint64_t>(milliseconds(300).ns));
      }
    }
    return most;
  };
  EXPECT_GE(most_copies(tail + R"(, "duplicate": "1%")"), 20U);
  EXPECT_LE(most_copies(R"("duplicate": "1%")"), 8U);
  EXPECT_EQ(most_copies(tail), 0U);
}

TEST(Aimed, PrefersTheSmallestClusterOfThreeOrMore) {
  const Scenario scenario =
      raft_with(R"("swarm": {"chance": "100%", "config": {"/nodes": [2, 9]}})");
  Aimed strategy;
  std::map<uint32_t, uint64_t> runs;  // by servers
  for (uint64_t seed = 1; seed <= 200; ++seed) {
    const uint64_t chosen = seed_of_run({scenario, builtin_registry(), strategy, seed, seed});
    ++runs[prepare_run(scenario, builtin_registry(), chosen).spec.group().servers];
  }
  EXPECT_GE(runs[3], 70U);
  EXPECT_LE(runs[2], 25U);
  EXPECT_EQ(runs.size(), 8U);
}

// The second run lacks the aims that did not fire, and its choices are watched. Stalls leave
// several writes unfinished at healing, which then end at the same moment.
TEST(Aimed, EveryRunIsTheSameWithoutTheStrategy) {
  for (const char* name : {"raft/swarm.json", "raft/swarm_all.json", "paxos/swarm_cas.json",
                           "multi_paxos/swarm_reconfiguration.json", "two_phase_commit/swarm.json",
                           "sharded_store/swarm.json"}) {
    const std::string path = test::source_dir() + "/scenarios/" + name;
    const Scenario scenario =
        load_scenario(test::read_text(path), path, builtin_registry(),
                      {"/duration=800ms", R"(/swarm/stall=["20%", "40%"])", "/disk/stall=30%"});
    Aimed strategy;
    for (uint64_t seed = 1; seed <= test::sample(6U, 20U); ++seed) {
      const RunSummary summary =
          run_one({scenario, builtin_registry(), strategy, kVerifyEach - 1, seed});
      strategy.learn(summary.learned);
      EXPECT_TRUE(summary.verified) << name << ", seed " << seed << ": " << summary.divergence;
    }
  }
}

}  // namespace
}  // namespace ordain
