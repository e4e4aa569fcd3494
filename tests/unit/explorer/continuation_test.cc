// Continuing a run leaves its earlier events unchanged, and the saved file gives the same run. The
// oracle is the trace of an ordinary run, before and after each entry.
#include <gtest/gtest.h>

#include <random>

#include "protocols/builtin.h"
#include "sim/explore/shrink/shrink.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/prepared_run.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tools/explorer/session.h"

namespace ordain::explorer {
namespace {

struct OrdinaryRun {
  explicit OrdinaryRun(const Scenario& scenario)
      : prepared(prepare_run(scenario, builtin_registry())),
        result(prepared.run({.record_trace = true})) {}
  explicit OrdinaryRun(const std::string& text)
      : OrdinaryRun(load_scenario(text, "saved", builtin_registry())) {}

  std::string events_until(Time end) const {
    const Names names(make_cast(prepared.spec));
    std::string out;
    for (const TraceEvent& event : result.trace) {
      if (event.time > end) break;
      out +=
          std::to_string(event.time.ns) + names.node(event.node) + event_text(event, names) + '\n';
    }
    return out;
  }

  PreparedRun prepared;
  RunResult result;
};

Value random_entry(Play& play, std::mt19937_64& random) {
  const std::vector<OfferedAction>& actions = play.offer().actions;
  if (!actions.empty() && random() % 2 == 0) return actions[random() % actions.size()].entry;
  const std::vector<NodeId> servers = play.scenario().nodes.servers();
  const std::string node = to_json(play.run().names().node(servers[random() % servers.size()]));
  const std::vector<std::string> faults{R"("for": "200ms", "crash": )" + node,
                                        R"("restart": )" + node, R"("heal": "all")",
                                        R"("drop": {"nth": 2, "to": )" + node + "}"};
  return read_json("{" + faults[random() % faults.size()] + "}", "");
}

// Returns the time of an event, the end of the safety phase or of the run, or a later time.
Time random_moment(const OrdinaryRun& run, std::mt19937_64& random) {
  const Time end = run.result.virtual_time;
  const Time event = run.result.trace[random() % run.result.trace.size()].time;
  const std::vector<Time> all{event, event + microseconds(1), end, end + milliseconds(100),
                              std::min(end, Time{run.prepared.spec.duration.ns})};
  return all[random() % all.size()];
}

void continue_at_random(const Scenario& scenario) {
  constexpr int kEntries = 4, kAttempts = 100;
  std::mt19937_64 random(scenario.seed);
  OrdinaryRun before(scenario);
  auto play = std::make_unique<Play>(scenario, builtin_registry());
  ASSERT_EQ(play->run().result().digest, before.result.digest);
  int added = 0;
  for (int attempt = 0; attempt < kAttempts && added < kEntries; ++attempt) {
    const Time time = random_moment(before, random);
    try {
      if (auto other = play->act_at(time, random_entry(*play, random))) play = std::move(other);
    } catch (const InputError&) {  // such as the restart of a running server
      continue;
    }
    ++added;
    play->advance(play->now() + milliseconds(random() % 2 == 0 ? 20 : 1500));
    const std::string text = write_scenario(play->saved());
    OrdinaryRun after(text);
    ASSERT_EQ(after.result.digest, play->run().result().digest) << text;
    ASSERT_TRUE(after.events_until(time).starts_with(before.events_until(time))) << text;
    ASSERT_NE(after.result.digest, before.result.digest) << text;
    before = std::move(after);
  }
  EXPECT_EQ(added, kEntries);
}

class Continuations : public testing::TestWithParam<std::string> {};

TEST_P(Continuations, OfAStoryKeepThePast) {
  const std::string path = test::source_dir() + "/scenarios/" + GetParam() + ".json";
  continue_at_random(load_scenario(test::read_text(path), path, builtin_registry()));
}

TEST_P(Continuations, OfASwarmKeepThePast) {
  const std::string protocol = GetParam().substr(0, GetParam().find('/'));
  std::vector<std::string> settings{"/protocol=" + protocol};
  if (!builtin_registry().find(protocol)->workloads.empty())
    settings.emplace_back(R"(/clients={"count": 2, "operations": 12})");
  Scenario swarm = load_scenario(R"({"nodes": 4, "swarm": "default", "duration": "1s"})", "swarm",
                                 builtin_registry(), settings);
  for (swarm.seed = 1; swarm.seed <= 2; ++swarm.seed) continue_at_random(swarm);
}

INSTANTIATE_TEST_SUITE_P(
    Bundled, Continuations,
    testing::Values("raft/stale_leader", "paxos/red_and_blue", "two_phase_commit/blocked",
                    "three_phase_commit/split_brain", "ring_store/siblings",
                    "sharded_store/one_move", "mapreduce/lost_worker", "rdd/lost_partition"),
    [](const auto& each) { return each.param.substr(0, each.param.find('/')); });

std::string continued_story(const std::string& continuation) {
  return R"({"protocol": "raft", "nodes": 3, "events": [{"at": "1s", "put": {"x": 1}},
             {"at": "2s", "get": "x", "expect": 1}], "continuation": )" +
         continuation + "}";
}

TEST(Continuation, ExcusesTheExpectationsOfTheStory) {
  const OrdinaryRun run(continued_story(R"({"events": [{"at": "1500ms", "put": {"x": 2}}]})"));
  EXPECT_EQ(run.result.verdict, Verdict::pass);
  ASSERT_EQ(run.result.story_notes.size(), 1U);
  EXPECT_TRUE(run.result.story_notes[0].text.find("but got 2") != std::string::npos);
}

TEST(Continuation, ARequestInterruptsABusyClientAndSparesTheOperator) {
  const OrdinaryRun run(
      R"({"protocol": "raft", "nodes": 3, "clients": {"count": 1, "operations": 5, "think": "0s"},
      "config": {"admin": [{"ask": "transfer", "after": "1s"}]},
      "continuation": {"events": [{"at": "100ms", "get": "k0"}], "until": "2s"}})");
  EXPECT_EQ(run.result.verdict, Verdict::pass);
  EXPECT_EQ(run.result.operations.indeterminate, 1U);
}

TEST(Continuation, ALostRequestDoesNotFailTheLivenessCheck) {
  const OrdinaryRun run(R"({"protocol": "two_phase_commit", "nodes": 3, "duration": "2s",
      "clients": {"count": 1, "workload": "kv", "operations": 3}, "continuation": {"events": [
        {"at": "1s", "crash": "n1"}, {"at": "1s", "get": "k0", "to": "n1"}]}})");
  EXPECT_EQ(run.result.verdict, Verdict::pass);
  EXPECT_EQ(run.result.liveness.outcome, LivenessOutcome::on_time);
  EXPECT_EQ(run.result.operations.indeterminate, 1U);
}

TEST(Continuation, TheStorySkipsAnEntryThatCanNoLongerAct) {
  const OrdinaryRun run(R"({"protocol": "raft", "nodes": 3,
      "events": [{"put": {"x": 1}}, {"crash": "n2"}, {"get": "x", "expect": 1}],
      "continuation": {"events": [{"at": "1ms", "crash": "n2"}]}})");
  EXPECT_EQ(run.result.verdict, Verdict::pass);
  EXPECT_EQ(run.result.operations.ok, 2U);
}

TEST(Continuation, TheExplorerNamesCancelledChecks) {
  const auto cancelled = [](const std::string& continuation) {
    Session session(builtin_registry());
    return session
               .answer(R"({"do": "play", "scenario": )" + to_json(continued_story(continuation)) +
                       "}")
               .find(R"("cancelled_checks": ["expectations"])") != std::string::npos;
  };
  EXPECT_FALSE(cancelled("{}"));
  EXPECT_TRUE(cancelled(R"({"events": [{"at": "1500ms", "put": {"x": 2}}]})"));
}

TEST(Continuation, ShrinksLikeAStory) {
  const std::string text = R"({"protocol": "raft", "nodes": 3, "mutants": ["rf.revote"],
      "continuation": {"until": "50ms", "events": [{"at": "1ms", "heal": "all"},
        {"at": "5ms", "fire": "election", "node": "n1"},
        {"at": "5ms", "fire": "election", "node": "n2"}]}})";
  const ShrinkOutcome outcome =
      shrink(load_scenario(text, "", builtin_registry()), builtin_registry(), {});
  const Value shrunk = outcome.shrunk_story.value_or(outcome.scenario);
  EXPECT_EQ(shrunk.at_pointer("/continuation/events")->items.size(), 2U);
}

TEST(Continuation, RefusesWhatWouldChangeThePast) {
  for (const char* bad :
       {R"({"events": [{"crash": "n1"}]})", R"({"events": [{"at": "1s", "leave": "n1"}]})",
        R"({"events": [{"at": "1s", "get": "x", "client": "c3"}]})",
        R"({"events": [{"at": "2s", "crash": "n1"}, {"at": "1s", "crash": "n2"}]})",
        R"({"events": [{"at": "2s", "crash": "n1"}], "until": "1s"})", R"({"events": 7})", "7"}) {
    EXPECT_THROW(OrdinaryRun{continued_story(bad)}, InputError) << bad;
  }
}

}  // namespace
}  // namespace ordain::explorer
