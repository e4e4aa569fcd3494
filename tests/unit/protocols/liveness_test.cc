// The liveness verdict in both directions: servers that do not answer never pass, and correct ones
// are not accused because of their clients' settings, slowness or damaged disks.
#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/run/run.h"
#include "sim/scenario/prepared_run.h"
#include "tests/support/mute_servers.h"
#include "tests/support/scenarios.h"

namespace ordain {
namespace {

using Settings = std::vector<std::string>;

RunSpec spec_with(const std::string& protocol, const Settings& settings) {
  const std::string text = R"({"name": "l", "protocol": ")" + protocol + R"(", "nodes": 3,
      "duration": "3s", "clients": {"count": 3, "operations": 3}})";
  return prepare_run(load_scenario(text, "test", builtin_registry(), settings), builtin_registry())
      .spec;
}

RunResult raft_with(const Settings& settings, uint64_t seed = 1) {
  return run(spec_with("raft", settings), seed, {.record_history = true});
}

// An adapter's library need not be installed.
bool is_missing(const Protocol& protocol) {
  try {
    spec_with(protocol.name, {});
    return false;
  } catch (const InputError&) {
    return protocol.name == "libraft";
  }
}

TEST(Liveness, ServersThatDoNotAnswerNeverPass) {
  int tested = 0;
  for (const Protocol& protocol : builtin_registry().protocols()) {
    if (protocol.workloads.empty() || protocol.role_only || protocol.runs_programs) continue;
    if (is_missing(protocol)) continue;
    SCOPED_TRACE(protocol.name);
    ++tested;
    EXPECT_EQ(test::wrong_liveness_verdicts(
                  [&](const Settings& settings) { return spec_with(protocol.name, settings); }),
              Settings{});
  }
  EXPECT_GE(tested, 10);
}

TEST(Liveness, EachGroupIsChecked) {
  const char* text = R"({"name": "l", "protocol": "raft", "duration": "3s",
      "groups": {"g": {"count": 2, "nodes": 3, "clients": {"count": 1, "operations": 0}}}})";
  const RunResult result =
      run(prepare_run(load_scenario(text, "test", builtin_registry()), builtin_registry()).spec, 1);
  EXPECT_EQ(result.liveness.ok_operations, 4U);
}

TEST(Liveness, AFinishedClientWritesAndThenReads) {
  std::vector<Function> fresh;
  for (const OpRecord& record : raft_with({"/clients/count=1"}).history) {
    if (record.op.fresh && record.op.phase == OpPhase::ok) fresh.push_back(record.op.function);
  }
  EXPECT_EQ(fresh, (std::vector{Function::put, Function::get}));
}

TEST(Liveness, UnusualClientsDoNotAccuseACorrectCluster) {
  const std::vector<Settings> unusual{
      {"/clients/timeout=1000s"},
      {"/clients/timeout=1000s", "/clients/session_expiry=1s", "/network/loss=100%"},
      {"/clients/backoff=10", "/clients/max_timeout=1000s", "/network/loss=100%"},
      {"/clients/attempts=1", "/clients/timeout=1ms"},
      {"/clients/think=1000s"},
      {"/clients/start=1000s"},
      {"/clients/max_sessions=1"},
      {"/clients/session_expiry=100us"},
      {"/clients/transactions=100%"},
      {"/clients/outstanding=4", "/clients/operations=100", "/network/loss=100%"},
      {"/clients/workload=lock", "/clients/keys=1", "/clients/lease=0s"},
      {"/clients/workload=queue"},
      {"/clients/workload=bank"},
      {R"(/faults=[{"at": "1s", "crash": "c1"}, {"at": "1ms", "pause": "c2"}])",
       "/disk/latency=5ms"}};
  for (const Settings& settings : unusual) {
    for (uint64_t seed = 1; seed <= 4; ++seed) {
      const RunResult result = raft_with(settings, seed);
      EXPECT_EQ(result.verdict, Verdict::pass) << settings.front() << ", seed " << seed;
      EXPECT_GE(result.liveness.ok_operations, 3U) << settings.front();
    }
  }
}

TEST(Liveness, AWaitingClientDoesNotAccuseACommitProtocol) {
  for (const char* waits :
       {"/clients/timeout=300s", "/clients/think=300s", "/clients/start=300s"}) {
    const RunSpec spec = spec_with("two_phase_commit", {waits, "/network/loss=100%"});
    EXPECT_EQ(run(spec, 1).verdict, Verdict::pass) << waits;
  }
}

TEST(Liveness, ALateRunPassesUnlessTheScenarioStatesADeadline) {
  const std::string slow = R"(/config/election_timeout=["20s", "30s"])";
  const RunResult late = raft_with({slow});
  EXPECT_EQ(late.verdict, Verdict::pass);
  EXPECT_EQ(late.liveness.outcome, LivenessOutcome::late);
  EXPECT_GT(late.liveness.waited, seconds(17));
  const RunResult missed = raft_with({slow, "/liveness/bound=10s"});
  EXPECT_EQ(missed.verdict, Verdict::violation);
  EXPECT_EQ(missed.liveness.outcome, LivenessOutcome::missed_deadline);
  EXPECT_EQ(raft_with({slow, "/liveness/bound=1s", "/liveness/grace=60s"}).digest, late.digest);
}

TEST(Liveness, ARunThatNeverRecoversEndsAtTheBound) {
  const Scenario scenario = test::load(test::scenario_path("raft/split_vote_for_ever"));
  RunSpec spec = prepare_run(scenario, builtin_registry()).spec;
  const RunResult never = run(spec, scenario.seed);
  ASSERT_EQ(never.liveness.outcome, LivenessOutcome::never);
  EXPECT_EQ(never.liveness.waited, seconds(100));
  EXPECT_FALSE(never.violations.front().cycle.empty());
  spec.liveness.grace = {};
  EXPECT_EQ(run(spec, scenario.seed).digest, never.digest);
}

TEST(Liveness, TooFewSoundServersLeaveTheRunUndecided) {
  const RunSpec spec =
      spec_with("paxos", {"/config/q1=1", "/config/q2=3", "/disk/bit_rot=100%",
                          R"(/faults=[{"at": "1s", "crash": "all", "for": "10ms"}])"});
  EXPECT_EQ(run(spec, 1).undecided_cause.kind, UndecidedKind::too_few_healthy);
}

TEST(Liveness, ARunWithoutAnyResponseIsUndecidedWhateverItsProperties) {
  const RunResult result = raft_with({"/network/delay=1000s", R"(/properties=["linearizable"])"});
  EXPECT_EQ(result.undecided_cause.kind, UndecidedKind::too_few_results);
}

TEST(Liveness, ARunWaitsForItsFirstResponse) {
  const RunResult result =
      raft_with({"/duration=5ms", "/clients/think=1ms", R"(/properties=["linearizable"])"});
  EXPECT_EQ(result.verdict, Verdict::pass);
  EXPECT_EQ(result.operations.ok, 1U);
}

TEST(Liveness, AMessageStormEndsEarlyAndNamesItsMessages) {
  const RunResult result =
      raft_with({"/network/delay=1s", "/clients/timeout=1us", "/clients/attempts=10000000"});
  EXPECT_EQ(result.undecided_cause.kind, UndecidedKind::message_limit);
  EXPECT_NE(result.undecided.find(" Request"), std::string::npos) << result.undecided;
  EXPECT_LT(result.messages.sent, 110'000U);
}

TEST(Liveness, ARetryStormNeedsItsTriggerAndIsNoLivelock) {
  for (const char* name : {"mutants/raft/retry_storm", "mutants/multi_paxos/retry_storm"}) {
    const auto with = [&](const Settings& settings) {
      return run(
          prepare_run(test::load(test::scenario_path(name), settings), builtin_registry()).spec, 1);
    };
    const RunResult storm = with({});
    ASSERT_EQ(storm.verdict, Verdict::violation) << name;
    EXPECT_TRUE(storm.violations.front().cycle.empty()) << name;
    EXPECT_EQ(with({"/mutants=[]"}).verdict, Verdict::pass) << name;
    EXPECT_EQ(with({"/faults=[]"}).verdict, Verdict::pass) << name;
  }
}

}  // namespace
}  // namespace ordain
