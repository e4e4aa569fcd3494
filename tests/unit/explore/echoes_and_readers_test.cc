// What a campaign adds to some runs: echoes (echoes.h) and reading clients (default_ranges.h).
#include <gtest/gtest.h>

#include <map>
#include <span>
#include <tuple>

#include "sim/explore/strategy/late_copies.h"
#include "tests/unit/explore/default_runs.h"

namespace ordain {
namespace {

using default_runs::DefaultRuns;
using default_runs::raft_under;

constexpr uint64_t kFirstRunWithAdditions = 16;

// Its links duplicate, and delay a message by at most 400 ms.
Scenario raft_with_tail(std::vector<std::string> settings = {}) {
  settings.insert(settings.begin(), {R"(/clients={"count": 1, "operations": 5})",
                                     R"(/network={"duplicate": "1%", "delay": {"bimodal":
                      {"fast": ["1ms", "5ms"], "slow": ["50ms", "400ms"], "ratio": "1%"}}})"});
  return raft_under(R"({"faults": [{"every": ["200ms", "500ms"], "crash": "leader", "for": "50ms"},
      {"every": ["200ms", "500ms"], "hold": {"from": "any", "to": "all"}, "for": "50ms"}]})",
                    settings);
}

TEST(Echoes, AreOldMessagesThatFollowAFactOrARequestWithinTheLimitsOfTheirLink) {
  const DefaultRuns runs(raft_with_tail());
  const std::vector<uint64_t> indexes = runs.with_echoes();
  ASSERT_GE(indexes.size(), 5U);
  EXPECT_GE(indexes.front(), kFirstRunWithAdditions);
  uint64_t echoes = 0;
  for (const uint64_t index : std::span(indexes).first(5)) {
    std::map<NodeId, Time> latest_occasion;
    std::map<std::tuple<NodeId, NodeId, uint64_t>, Time> sent;
    for (const TraceEvent& event : runs.replayed(index)) {
      if (event.kind == EventKind::fact || event.kind == EventKind::send)
        latest_occasion[event.node] = event.time;
      if (event.kind == EventKind::send) sent[{event.node, event.peer, event.a}] = event.time;
      if (event.kind == EventKind::duplicate) {
        EXPECT_LE(event.b, 400'000'000U);
      }
      if (event.kind != EventKind::deliver || event.b == 0) continue;
      const bool is_old =
          event.time - sent.at({event.peer, event.node, event.a}) > milliseconds(50);
      if (is_old && event.time - latest_occasion[event.node] <= microseconds(10)) ++echoes;
    }
  }
  EXPECT_GE(echoes, 10U);
}

TEST(Echoes, NeedALinkThatDuplicatesAndReorders) {
  EXPECT_TRUE(DefaultRuns(raft_with_tail({"/network/duplicate=0%"})).with_echoes().empty());
  EXPECT_TRUE(DefaultRuns(raft_with_tail({"/network/delay=5ms"})).with_echoes().empty());
  for (const char* without : {"duplication", "long_delays"}) {
    const std::string swarm =
        R"({"base": "default", "without": [")" + std::string(without) + "\"]}";
    EXPECT_TRUE(DefaultRuns(raft_under(swarm)).with_echoes().empty()) << without;
  }
  const DefaultRuns fifo(raft_with_tail({"/network/fifo=true"}));
  const RunOrder order = fifo.order(fifo.with_echoes().at(0));
  GuidedRun trial(order);
  trial.run({});
  EXPECT_TRUE(trial.echoes().empty());
}

TEST(Echoes, UseARecurringTailAtAnyTimeUnlessTheProtocolAssumesSynchrony) {
  const auto tail_with = [](const std::vector<std::string>& settings) {
    const Scenario scenario = load_scenario(
        R"({"protocol": "three_phase_commit", "nodes": 3, "config": {"termination": "quorum"},
            "faults": [{"every": "1s", "for": "2s", "link": {"from": "all", "to": "all", "delay":
              {"bimodal": {"fast": ["1ms", "5ms"], "slow": ["5ms", "3s"], "ratio": "5%"}}}}]})",
        "t.json", builtin_registry(), settings);
    return LateCopies::tail_between_servers(scenario, builtin_registry());
  };
  EXPECT_EQ(tail_with({}), seconds(3));
  for (const char* limit : {"/config/termination=all", "/faults/0/for=500ms", "/faults/0/from=2s",
                            "/faults/0/times=2", "/faults/0/link/to=n1"}) {
    EXPECT_EQ(tail_with({limit}), Duration{}) << limit;
  }
}

TEST(ReadingClients, KeepReadingFromAnIsolatedServer) {
  const DefaultRuns runs(raft_under(R"({"base": "default", "only": ["duplicate"]})",
                                    {"/nodes=5", R"(/faults=[{"at": "500ms", "partition":
                                     {"one_way": {"from": "n5", "to": "all"}}}])"}));
  const std::vector<uint64_t> indexes = runs.with_readers();
  ASSERT_FALSE(indexes.empty());
  EXPECT_GE(indexes.front(), kFirstRunWithAdditions);
  std::map<NodeId, Time> latest_request;  // by server
  Duration longest_gap;
  for (const TraceEvent& event : runs.replayed(indexes.front())) {
    if (event.kind != EventKind::send || event.payload.name() != "Request") continue;
    longest_gap = std::max(longest_gap, event.time - latest_request[event.peer]);
    latest_request[event.peer] = event.time;
  }
  ASSERT_EQ(latest_request.size(), 5U);
  for (const auto& [server, time] : latest_request) EXPECT_GT(time, Time{} + milliseconds(900));
  EXPECT_LT(longest_gap, milliseconds(100));
}

TEST(ReadingClients, LeaveWhatTheScenarioHasChosen) {
  for (const char* chosen : {"/clients/reads=10%", "/clients/timeout=1s", "/clients/sticky=true",
                             R"(/swarm/without=["workloads"])", "/clients/workload=lock"}) {
    EXPECT_TRUE(DefaultRuns(raft_under(R"({"base": "default"})", {chosen})).with_readers().empty())
        << chosen;
  }
  EXPECT_TRUE(DefaultRuns(raft_with_tail()).with_readers().empty());  // it has its own swarm
  const DefaultRuns runs(raft_under("default", {R"(/clients={"count": 2, "keys": 3})"}));
  const RunOrder order = runs.order(runs.with_readers().at(0));
  const GuidedRun run(order);
  EXPECT_EQ(run.scenario().group().plan.clients, 2U);
  EXPECT_EQ(run.scenario().tree.at_pointer("/clients/keys")->text, "3");
}

TEST(EchoesAndReaders, AreLeftOutOfStories) {
  const DefaultRuns usual(raft_under("default"));
  EXPECT_FALSE(usual.with_echoes().empty());
  EXPECT_FALSE(usual.with_readers().empty());
  const DefaultRuns story(raft_under("default", {R"(/events=[{"put": {"x": 1}}])"}));
  EXPECT_TRUE(story.with_echoes().empty());
  EXPECT_TRUE(story.with_readers().empty());
}

}  // namespace
}  // namespace ordain
