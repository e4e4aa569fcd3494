// A node that loses state in a crash cannot escape a property by what it reports when it restarts.
#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "protocols/commit/dt_log.h"
#include "protocols/paxos/multi/server.h"
#include "protocols/paxos/properties/goals.h"
#include "sim/core/slip.h"
#include "sim/scenario/prepared_run.h"

namespace ordain {
namespace {

struct ForgetfulCase {
  std::string protocol;
  std::string property;
  std::string events;
  Slip bug = nullptr;
};

// Runs the story with only its property. Returns the violated property, or "".
std::string violated_in(const ForgetfulCase& story, const std::vector<std::string>& settings = {}) {
  const std::string text = R"({"seed": 1, "nodes": 3, "liveness": true, "protocol": ")" +
                           story.protocol + R"(", "properties": [")" + story.property +
                           R"("], "events": )" + story.events + "}";
  const Scenario scenario = load_scenario(text, "story", builtin_registry(), settings);
  RunSpec spec = prepare_run(scenario, builtin_registry()).spec;
  spec.groups.front().build = [build = spec.groups.front().build, bug = story.bug] {
    auto tables = build();
    if (bug != nullptr) tables.front()->plant({bug});
    return tables;
  };
  const RunResult result = run(spec, scenario.seed);
  return result.violations.empty() ? "" : result.violations.front().property;
}

void expect_caught(ForgetfulCase story) {
  SCOPED_TRACE(story.protocol + " " + story.property);
  EXPECT_EQ(violated_in(story), story.property);
  EXPECT_EQ(violated_in(story, {"/fault_semantics=0.12"}), "");
  story.bug = nullptr;
  EXPECT_EQ(violated_in(story), "");
}

TEST(ForgetfulNodes, ASiteOwesADecisionForAForgottenVote) {
  expect_caught({"two_phase_commit", "ac5_termination", R"([
      {"transaction": {"write": {"x": 1, "y": 2}}, "to": "n3"},
      {"when": {"fact": "voted", "node": "n1"}, "after": "1ms", "crash": "n1", "for": "1ms"},
      {"wait": "1s"}])",
                 hasty<commit::PreparedRecord>});
}

TEST(ForgetfulNodes, OnlyAFaultExcusesALostDisk) {
  const std::string crash = R"([{"put": {"x": 1}}, {"wait": "1s"}, {"crash": "n1"}, )";
  const std::string restart = R"({"restart": "n1"}, {"wait": "1s"}])";
  const std::string wiped = crash + R"({"wipe": "n1"}, )" + restart;
  for (const char* property : {"promise_monotonic", "durability"}) {
    expect_caught(
        {"multi_paxos", property, crash + restart, unwritten<multi_paxos::AcceptorState>});
    EXPECT_EQ(violated_in({"multi_paxos", property, wiped}), "");
  }
}

TEST(ForgetfulNodes, LearnersStillOweAValueWhoseVoteIsForgotten) {
  constexpr NodeId kServer{0};
  for (const RestartKind kind : {RestartKind::intact_disk, RestartKind::damaged_disk}) {
    paxos::Setting setting;
    setting.learners = 1;
    paxos::DecidedInCore goal(setting);
    paxos::Accepted vote;
    vote.ballot = {1, kServer};
    Report report;
    goal.on_fact({Fact::of(vote), kServer, Time{}}, report);
    goal.note_restart(kServer, kind);
    goal.on_fact({Fact::of(paxos::Recovered{}), kServer, Time{}}, report);
    goal.on_heal({kServer});
    EXPECT_EQ(goal.reached(), kind == RestartKind::damaged_disk);
  }
}

}  // namespace
}  // namespace ordain
