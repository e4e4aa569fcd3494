// Regions, settings for single servers, max_down, warnings and timelines, on scenarios of Raft.
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <set>

#include "protocols/builtin.h"
#include "sim/explore/shrink/concretise.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/unused_faults.h"
#include "sim/scenario/config_tables.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/payloads.h"
#include "sim/scenario/repro.h"

namespace ordain {
namespace {
namespace outages {

constexpr NodeId kN1(0), kN2(1), kN3(2), kN4(3), kN5(4), kC1(5);

// Five servers for two seconds, with further members of the scenario's object.
Scenario raft(const std::string& members) {
  return load_scenario(
      R"({"name": "x", "protocol": "raft", "nodes": 5, "duration": "2s", )" + members + "}", "x",
      builtin_registry());
}

RunSpec spec_of(const Scenario& scenario) { return make_run_spec(scenario, builtin_registry()); }

RunResult traced(const Scenario& scenario, uint64_t seed = 1) {
  RunOptions options;
  options.record_trace = true;
  return run(spec_of(scenario), seed, options);
}

std::string text_of(const std::vector<Problem>& problems) {
  std::string out;
  for (const Problem& p : problems) out += p.place + ": " + p.message + " " + p.suggestion + "\n";
  return out;
}

std::string errors(const std::string& members) {
  try {
    raft(members);
  } catch (const InputError& error) {
    return text_of(error.problems());
  }
  return "";
}

std::string warnings(const std::string& members) {
  const Scenario scenario = raft(members);
  RunResult result = traced(scenario);
  UnusedFaults unused;
  for (const TraceEvent& event : result.trace) unused.take(event);
  unused.mark(result.struck);
  return text_of(run_warnings(scenario, result, false));
}

std::string timeline(const std::string& faults) {
  const Scenario scenario = raft(R"("liveness": false, "faults": [)" + faults + "]");
  const Names names(make_cast(spec_of(scenario)));
  std::string out;
  for (const TraceEvent& event : traced(scenario).trace) {
    if (is_notable(event)) out += event_sentence(event, names) + "\n";
  }
  return out;
}

testing::AssertionResult says(const std::string& text, const std::string& part) {
  if (text.find(part) != std::string::npos) return testing::AssertionSuccess();
  return testing::AssertionFailure() << '"' << part << "\" is not in: " << text;
}

// The shortest and longest delay of a link in a run, in milliseconds.
std::pair<int64_t, int64_t> delays(const World& world, NodeId from, NodeId to) {
  const Distribution delay = world.network().link(from, to).delay;
  return {delay.shortest().ns / 1'000'000, delay.longest().ns / 1'000'000};
}

// The most servers that were down or recovering at once. Recovery ends at a server's first
// `applied`.
size_t most_unavailable(const RunResult& result) {
  std::set<NodeId> unavailable;
  size_t most = 0;
  for (const TraceEvent& event : result.trace) {
    if (event.kind == EventKind::crash && event.node.value < 5) unavailable.insert(event.node);
    if (event.kind == EventKind::fact && event.fact.type->name == "applied") {
      unavailable.erase(event.node);
    }
    most = std::max(most, unavailable.size());
  }
  return most;
}

constexpr const char* kRegions = R"("clients": {"count": 1, "operations": 20}, "regions": {
    "east": {"nodes": ["n1", "n2"], "latency": {"east": "1ms", "west": "20ms", "south": "30ms"}},
    "west": {"nodes": ["n3", "n4", "c1"]},
    "south": {"nodes": "n5", "latency": {"east": "35ms"}}})";

Scenario in_regions(const std::string& members) { return raft(kRegions + (", " + members)); }

TEST(Regions, LatenciesApplyBothWaysAndSurviveRulesThatNameNoDelay) {
  const ordain::Run started(spec_of(in_regions(R"("network": {"delay": "5ms", "links": [
      {"from": "west", "loss": "1%"}, {"from": "n1", "to": "n4", "delay": "90ms"}]})")),
                            1);
  const World& world = started.world();
  const std::map<std::pair<NodeId, NodeId>, int64_t> expected{
      {{kN1, kN2}, 1},  {{kN1, kN3}, 20}, {{kN3, kN1}, 20}, {{kC1, kN2}, 20}, {{kN1, kN5}, 30},
      {{kN5, kN1}, 35}, {{kN3, kN4}, 5},  {{kN3, kN5}, 5},  {{kN1, kN4}, 90}};
  for (const auto& [link, ms] : expected) {
    EXPECT_EQ(delays(world, link.first, link.second), std::pair(ms, ms));
  }
  EXPECT_FALSE(world.network().link(kN3, kN1).loss.zero());
  EXPECT_TRUE(world.network().link(kN1, kN3).loss.zero());
}

TEST(Regions, TheSwarmReachesTheirLinksAndMakesNoneFaster) {
  const ordain::Run started(
      spec_of(in_regions(R"("swarm": {"chance": 1, "loss": "30%", "delay": "25ms"})")), 1);
  using Span = std::pair<int64_t, int64_t>;
  EXPECT_EQ(delays(started.world(), kN1, kN3), Span(20, 25));
  EXPECT_EQ(delays(started.world(), kN1, kN5), Span(30, 30));
  EXPECT_EQ(started.world().network().link(kN1, kN5).loss, (Ratio{3'000, 10'000}));
}

TEST(Regions, AreTargetsOfFaults) {
  const RunResult result = traced(in_regions(R"("faults": [
      {"at": "1s", "crash": "west", "for": "1ms"},
      {"at": "1100ms", "partition": {"isolate": "east"}, "for": "1ms"},
      {"every": "20ms", "from": "1200ms", "pause": "any of east", "for": "1ms"}])"));
  ASSERT_GT(result.struck.size(), 20u);
  EXPECT_EQ(result.struck[0].nodes, (std::vector{kN3, kN4}));
  EXPECT_EQ(result.struck[1].action.as<faults::Partition>()->groups,
            (std::vector<std::vector<NodeId>>{{kN1, kN2}, {kN3, kN4, kN5, kC1}}));
  std::set<NodeId> paused;
  for (size_t i = 2; i < result.struck.size(); ++i) paused.insert(result.struck[i].nodes.at(0));
  EXPECT_EQ(paused, (std::set{kN1, kN2}));
}

TEST(Regions, MistakesAreExplained) {
  EXPECT_TRUE(says(errors(R"("regions": {"a": {"nodes": "n1"}, "b": {"nodes": "n1"}})"),
                   "/regions/b: n1 is already in the region a"));
  EXPECT_TRUE(says(errors(R"("regions": {"leader": {"nodes": "n1"}})"), "already names"));
  EXPECT_TRUE(says(errors(R"("regions": {"east": {"nodes": "n1", "latency": {"eats": "1ms"}}})"),
                   "unknown region"));
  EXPECT_TRUE(says(errors(kRegions + std::string(R"(, "faults": [{"at": 0, "crash": "wesst"}])")),
                   "\"west\""));
}

TEST(ServerSettings, TheServerWithTheShortestElectionTimeoutLeadsEvenAfterARestart) {
  const Scenario scenario = in_regions(R"("config": {"election_timeout": ["700ms", "900ms"]},
      "servers": {"west": {"election_timeout": "800ms"}, "n4": {"election_timeout": "200ms"}},
      "faults": [{"at": "1s", "crash": "all", "for": "10ms"}], "liveness": false)");
  for (uint64_t seed = 1; seed <= 5; ++seed) {
    std::vector<NodeId> leaders;
    for (const TraceEvent& event : traced(scenario, seed).trace) {
      if (event.kind != EventKind::fact || event.fact.type->name != "elected") continue;
      leaders.push_back(event.node);
    }
    EXPECT_EQ(leaders, (std::vector{kN4, kN4})) << seed;
  }
}

TEST(ServerSettings, SettingsEqualToTheCommonOnesGiveTheSameRunAndCopiesAgree) {
  const std::string members = R"("clients": {"count": 2}, "mutants": ["rf.vote_volatile"],
      "faults": [{"every": "200ms", "crash": "any", "for": "20ms"}])";
  const RunSpec mixed = spec_of(raft(members + R"(, "servers": {"n2": {"heartbeat": "50ms"}})"));
  ordain::Run first(mixed, 1);
  for (int i = 0; i < 300; ++i) first.step();
  ordain::Run copy = first;
  while (copy.step()) {
  }
  EXPECT_EQ(copy.finish().digest, run(spec_of(raft(members)), 1).digest);
  EXPECT_NO_THROW(payloads_of(make_cast(mixed)));
}

TEST(ServerSettings, MistakesAreExplained) {
  const auto with = [](const std::string& servers) { return errors(R"("servers": )" + servers); };
  EXPECT_TRUE(says(with(R"({"n9": {}})"), "/servers/n9: expected a node"));
  EXPECT_TRUE(says(with(R"({"n1": {"hartbeat": "1ms"}})"), "\"heartbeat\""));
  EXPECT_TRUE(says(with(R"({"n1": {"heartbeat": 5}})"), "/servers/n1/heartbeat"));
  EXPECT_TRUE(says(with(R"({"n1": {"reads": "lease"}})"), "must be the same on all servers"));
  EXPECT_TRUE(says(with(R"({"n1": {"heartbeat": "9s"}})"), "/servers/n1"));
  EXPECT_TRUE(says(with(R"({"n1": {"max_batch": 2}}, "explore": {"symmetry": true})"),
                   "/explore/symmetry"));
}

TEST(MaxDown, CrashesWriteErrorsAndHealingStayWithinIt) {
  const std::string members = R"("clients": {"count": 2, "operations": 60},
      "disk": {"write_error": "2%"}, "faults": [{"at": "900ms", "crash": "all", "for": "50ms"}],
      "swarm": {"chance": 1, "faults": [{"every": "150ms", "crash": "majority", "for": "80ms"}]})";
  const Scenario limited =
      raft(members + R"(, "max_down": {"nodes": 1, "recovering_until": "applied"})");
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    EXPECT_EQ(most_unavailable(traced(limited, seed)), 1u) << seed;
  }
  EXPECT_EQ(most_unavailable(traced(raft(members))), 5u);
}

TEST(MaxDown, RecoveryCanLastForATime) {
  const RunResult result = traced(raft(R"("max_down": {"nodes": 1, "recovering_for": "300ms"},
      "faults": [{"at": "1s", "crash": "n1", "for": "100ms"}, {"at": "1399ms", "crash": "n2"},
                 {"at": "1400ms", "crash": "n3"}])"));
  ASSERT_EQ(result.struck.size(), 2u);
  EXPECT_EQ(result.struck[1].nodes, std::vector{kN3});
  EXPECT_TRUE(
      says(errors(R"("max_down": {"nodes": 1, "recovering_until": "recoverd"})"), "\"recovered\""));
  EXPECT_TRUE(says(errors(R"("max_down": "most")"), "/max_down"));
}

TEST(Warnings, EveryKindOfFaultThatDidNothingIsReported) {
  for (const std::string fault :
       {R"("partition": {"isolate": "leader"})", R"("partition": {"groups": [["n1", "n2"]]})",
        R"("partition": {"isolate": "n1"}, "for": "1ms")", R"("heal": "all")",
        R"("release": "all")", R"("hold": {"from": "n1"}, "for": "1ms")",
        R"("link": {"to": "leader", "loss": 1})", R"("link": {"loss": 0})",
        R"("link": {"loss": 1}, "for": "1ms")",
        R"("slow": {"target": "n1", "service_time": "1s"}, "for": "1ms")",
        R"("disk": {"target": "n1", "stall": 0})",
        R"("disk": {"target": "n1", "stall": 1}, "for": "1ms")",
        R"("clock": {"target": "n1", "thaw": true})", R"("clock": {"target": "n1", "jump": 0})",
        R"("wipe": "n1")", R"("resume": "n1")"}) {
    EXPECT_TRUE(says(warnings(R"("faults": [{"at": "10ms", )" + fault + "}]"), "had no effect"))
        << fault;
  }
  EXPECT_TRUE(says(warnings(R"("max_down": 0, "faults": [{"at": 0, "crash": "n1"}])"), "max_down"));
}

TEST(Warnings, FaultsWithAnEffectAreNot) {
  EXPECT_EQ(warnings(R"("faults": [
      {"at": 0, "disk": {"target": "all", "latency": "1ms"}}, {"at": 0, "link": {"loss": "1%"}},
      {"at": 0, "slow": {"target": "n1", "service_time": "1ms"}},
      {"at": "500ms", "hold": {"from": "leader"}}, {"at": "600ms", "release": "all"},
      {"at": "700ms", "partition": {"groups": [["n1", "n2"], ["n3", "n4", "n5"]]}},
      {"at": "900ms", "heal": "all"},
      {"at": "1s", "pause": "n1", "for": "200ms"}, {"at": "1100ms", "pause": "n1", "for": "200ms"},
      {"at": "1s", "crash": "n2", "for": "200ms"}, {"at": "1100ms", "crash": "n2"}])"),
            "");
}

TEST(Timelines, SayWhatHappened) {
  EXPECT_EQ(timeline(R"({"at": "1s", "partition": {"groups": [["n4"], ["n1", "n2"]]}})"),
            "a partition separates n4 from n1, n2; n3, n5 reach every side\n");
  EXPECT_EQ(timeline(R"({"at": "1s", "partition": {"one_way": {"from": "n1", "to": "n2"}}})"),
            "a partition drops messages one way, from n1 to n2\n");
  EXPECT_EQ(
      timeline(R"({"at": "1ms", "pause": "n1"}, {"at": "3ms", "wipe": "n1"},
                        {"name": "power", "at": "2ms", "crash": "n1", "for": "5ms"})"),
      "n1 pauses\nn1 crashes (\"power\")\nn1's disk is wiped\nn1 restarts (end of \"power\")\n");
  EXPECT_EQ(timeline(R"({"at": 0, "clock": {"target": "n2", "freeze": true}, "for": "1s"})"),
            "n2's clock freezes\nn2's clock resumes and is 1s behind\n");
  EXPECT_EQ(timeline(R"({"at": 0, "link": {"from": "n1", "to": "n2", "loss": "1%"}, "for": "1s"},
                        {"at": 0, "disk": {"target": "n3", "stall": "1%"}})"),
            "messages from n1 to n2 are lost 1% of the time\nn3's disk stalls on 1% of writes\n"
            "the change of network loss from n1 to n2 ends\n");
}

TEST(GroupsOfAnUnknownProtocol, AreAnError) {
  const char* text =
      R"({"name": "x", "protocol": "rafft", "groups": {"a": {"nodes": 3, "count": 2}}})";
  EXPECT_THROW(load_scenario(text, "x", builtin_registry()), InputError);
}

TEST(NamedSettings, AreTheKeysOfTheirTables) {
  EXPECT_EQ(setting_keys<LinkConfig>(kEverySetting), link_table()->keys());
  EXPECT_EQ(setting_keys<DiskConfig>(kEverySetting), disk_table()->keys());
}

// The ids of faults differ in a concretised run, so the runs are compared by their messages.
std::vector<std::pair<int64_t, uint64_t>> deliveries(const RunResult& result) {
  std::vector<std::pair<int64_t, uint64_t>> out;
  for (const TraceEvent& event : result.trace) {
    if (event.kind == EventKind::deliver) out.emplace_back(event.time.ns, event.payload.hash());
  }
  return out;
}

TEST(Concretised, OverlappingFaultsInRegionsGiveTheSameRun) {
  for (const std::string semantics : {"0.3", "0.4"}) {
    Scenario scenario = in_regions(R"("fault_semantics": ")" + semantics + R"(", "max_down": 2,
        "network": {"links": [{"from": "east", "to": "west",
                               "delay": {"uniform": ["1ms", "10ms"]}}]},
        "swarm": {"loss": "5%", "delay": "25ms", "stall": "1%", "chance": "80%", "faults": [
          {"every": "300ms", "crash": "majority", "for": ["1ms", "400ms"]},
          {"every": "200ms", "pause": "any of west", "for": ["1ms", "400ms"]},
          {"every": "200ms", "link": {"from": "any", "loss": 0}, "for": "300ms"},
          {"every": "200ms", "link": {"to": "leader", "delay": "50ms"}, "for": "300ms"},
          {"every": "200ms", "disk": {"target": "any", "latency": "9ms"}, "for": "300ms"},
          {"every": "300ms", "hold": {"from": "south"}, "for": "100ms"},
          {"every": "200ms", "clock": {"target": "east", "drift_ppm": [-500000, 0]},
           "for": "1s"}]})");
    for (scenario.seed = 1; scenario.seed <= 8; ++scenario.seed) {
      const RunResult found = traced(scenario, scenario.seed);
      const auto how =
          semantics == "0.3" ? shrinking::Reactions::all_kept : shrinking::Reactions::at_once;
      const Scenario listed =
          read_scenario(shrinking::concretise(scenario, found, how), "x", builtin_registry());
      EXPECT_TRUE(deliveries(traced(listed, listed.seed)) == deliveries(found))
          << semantics << " seed " << scenario.seed;
    }
  }
}

TEST(OldRepros, KeepTheirFaultSemanticsAlsoWhenSavedAgain) {
  const std::string faults = R"("liveness": false, "faults": [{"at": "1s", "crash": "n1"},
      {"at": "1100ms", "crash": "n1", "for": "1ms"}], "repro": {"engine": )";
  const auto restarts = [](const Scenario& scenario) {
    const std::vector<TraceEvent> trace = traced(scenario).trace;
    return std::any_of(trace.begin(), trace.end(), [](const TraceEvent& event) {
      return event.kind == EventKind::start && event.a > 0;
    });
  };
  EXPECT_FALSE(restarts(raft(faults + R"("0.4"})")));
  const Scenario old = raft(faults + R"("0.3"})");
  EXPECT_TRUE(restarts(old));
  EXPECT_TRUE(restarts(read_scenario(make_repro(old, traced(old)), "x", builtin_registry())));
}

}  // namespace outages
}  // namespace
}  // namespace ordain
