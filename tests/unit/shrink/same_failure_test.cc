// Shrinking keeps the cause of a failure, without knowing which bug it is looking at.
#include <gtest/gtest.h>

#include <set>
#include <stdexcept>
#include <variant>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/core/context.h"
#include "sim/explore/shrink/exposure.h"
#include "sim/explore/shrink/shrink.h"
#include "sim/run/signature.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/swarm_ranges.h"
#include "tests/support/hidden_mutant.h"
#include "tests/support/scenarios.h"

namespace ordain {
namespace {

ShrinkOutcome shrink_briefly(const Scenario& failing, const Registry& registry, uint64_t replays) {
  ShrinkOptions options;
  options.max_replays = replays;
  return shrink(failing, registry, options);
}

RunResult run_in(const Registry& registry, const Value& tree) {
  const Scenario scenario = read_scenario(tree, "shrunk", registry);
  return run(make_run_spec(scenario, registry), scenario.seed);
}

class HiddenMutant : public testing::TestWithParam<const char*> {};

TEST_P(HiddenMutant, TheShrunkRunPassesOnceTheBugIsFixed) {
  const Scenario named = test::load(test::scenario_path(std::string("mutants/") + GetParam()));
  const Registry buggy =
      test::with_hidden_mutant(builtin_registry(), named.group().plan.mutants.at(0));
  Value tree = named.tree;
  tree.erase("mutants");
  ASSERT_EQ(run_in(buggy, tree).digest, run_in(builtin_registry(), named.tree).digest);
  const ShrinkOutcome outcome = shrink_briefly(read_scenario(tree, "x", buggy), buggy, 110);
  ASSERT_TRUE(outcome.recurs);
  EXPECT_LT(std::pair(outcome.shrunk.steps, outcome.shrunk.events),
            std::pair(outcome.original.steps, outcome.original.events));
  EXPECT_EQ(outcome.violation.property, named.expect.violates);
  EXPECT_EQ(run_in(builtin_registry(), outcome.scenario).verdict, Verdict::pass)
      << write_scenario(outcome.scenario);
}

INSTANTIATE_TEST_SUITE_P(Families, HiddenMutant,
                         testing::Values("mapreduce/map_output_lost", "raft/no_checkquorum",
                                         "raft/stale_vote_resp",  // breaks another property first
                                         "raft/vote_volatile",
                                         "three_phase_commit/termination_wrong"));

// A protocol with several failures of one property. Its exception differs in a small cluster, and
// its goal has no signature.
struct TwinConfig {
  bool throws = false;
  Duration finish_after;
};
BOOST_DEFINE_ENUM_CLASS(TwinTimer, finish)
struct TwinDone {
  uint64_t unused = 0;
};
BOOST_DESCRIBE_STRUCT(TwinDone, (), (unused))

struct TwinNode {
  using Ctx = Context<TwinNode>;
  using Config = TwinConfig;
  using Messages = std::variant<TwinDone>;
  using Timer = TwinTimer;

  uint64_t unused = 0;

  TwinNode(const Config&, NodeId) {}
  void on_start(Ctx& ctx) { ctx.set_timer(Timer::finish, ctx.config().finish_after); }
  void on(const TwinDone&, NodeId, Ctx&) {}
  void on_timer(Timer, Ctx& ctx) {
    if (!ctx.config().throws) return ctx.fact(TwinDone{});
    if (ctx.servers() < 3) throw std::runtime_error("the cluster is too small");
    throw std::runtime_error("slot " + std::to_string(ctx.servers()) + " is missing");
  }
  BOOST_DESCRIBE_CLASS(TwinNode, (), (unused), (), ())
};

// A crash of n2 or n3 blocks it permanently, for different reasons.
class TwinGoal final : public PropertyOf<TwinGoal> {
 public:
  std::string_view name() const override { return "finishes"; }
  PropertyKind kind() const override { return PropertyKind::eventually; }
  std::vector<const FactType*> facts() const override { return {&kFactType<TwinDone>}; }
  void on_fact(const FactEvent&, Report&) override { done_ = true; }
  void on_heal(const std::vector<NodeId>&) override { healed_ = true; }
  void on_lifecycle(NodeId node, Lifecycle change, const FactEvent&, Report&) override {
    if (change == Lifecycle::crashed && !healed_) crashed_.insert(node.value + 1);
  }
  std::string pending() const override {
    if (crashed_.count(2) > 0) return "the result of " + std::to_string(crashed_.size()) + " tasks";
    if (crashed_.count(3) > 0) return "a leader";
    return done_ ? "" : "the result of 9 tasks";
  }

 private:
  std::set<uint32_t> crashed_;
  bool done_ = false, healed_ = false;
};

Registry twin_registry() {
  Protocol twin;
  twin.name = "twin";
  twin.config = Table<TwinConfig>("twin")
                    .field("throws", &TwinConfig::throws, "nodes throw instead of finishing")
                    .field("finish_after", &TwinConfig::finish_after, "how long the work takes")
                    .required()
                    .share();
  twin.properties = {{"finishes", "the work ends", PropertyKind::eventually,
                      [](const ClusterPlan&) { return std::make_unique<TwinGoal>(); }}};
  twin.facts = {&kFactType<TwinDone>};
  twin.build = [](const ClusterPlan& plan) {
    std::vector<std::unique_ptr<NodeTable>> out;
    out.push_back(std::make_unique<TypedNodes<TwinNode>>(
        std::static_pointer_cast<const TwinConfig>(plan.config), plan.servers));
    return out;
  };
  Registry out;
  out.add(std::move(twin));
  return out;
}

Scenario twin_scenario(const Registry& registry, const std::string& members) {
  return load_scenario(
      R"({"name": "x", "protocol": "twin", "nodes": 5, "duration": "1s")" + members + "}", "x",
      registry);
}

TEST(SameFailure, AnExceptionIsNotReplacedByAnother) {
  const Registry registry = twin_registry();
  const Scenario failing =
      twin_scenario(registry, R"(, "config": {"throws": true, "finish_after": "5ms"})");
  EXPECT_EQ(shrink_briefly(failing, registry, 200).violation.reason,
            "slot 3 is missing (thrown by n1 in TwinNode::on_timer(finish))");
}

TEST(SameFailure, SignaturesLeaveOutNumbersNodesAndPaths) {
  EXPECT_EQ(failure_signature("n2 has 1 entry at 0x1f (see /a/b.cc:7): n3, n4"),
            failure_signature("shard1.n5 has -17 entry at 0xa0 (see c/d.cc): n1"));
  EXPECT_NE(failure_signature("n2 lost 1 entry"), failure_signature("n2 has 1 entry"));
  EXPECT_EQ(failure_signature("assertion failed: x == 1 at /my files/a.cc:7"),
            failure_signature("assertion failed: x == 1 at a.cc:9"));
  EXPECT_NE(failure_signature("assertion failed: x == 1 at a.cc:7"),
            failure_signature("assertion failed: x == 2 at a.cc:7"));
}

// Without the crash of n2 the goal is missed too: it waits for a leader, or it is merely late.
TEST(SameFailure, AStuckGoalIsReplacedNeitherByAnotherNorByALateOne) {
  const Registry registry = twin_registry();
  const Scenario failing = twin_scenario(registry, R"(, "config": {"finish_after": "30s"},
      "faults": [{"at": "1ms", "crash": "n3", "for": "1ms"},
                 {"at": "5ms", "crash": "n2", "for": "1ms"}])");
  const ShrinkOutcome outcome = shrink_briefly(failing, registry, 200);
  EXPECT_EQ(outcome.shrunk.faults, 1u);
  EXPECT_EQ(outcome.violation.reason, "still pending: the result of 1 tasks");
}

TEST(SameFailure, ARequiredSettingIsRequiredWithoutAConfigToo) {
  try {
    twin_scenario(twin_registry(), "");
    FAIL() << "the scenario was accepted";
  } catch (const InputError& error) {
    EXPECT_NE(std::string(error.what()).find("\"finish_after\" is missing"), std::string::npos);
  }
}

TEST(SameFailure, ACrashThatWaitsForARecoveryKeepsWaitingForIt) {
  const Scenario failing = load_scenario(R"({"name": "x", "protocol": "raft", "nodes": 3,
      "mutants": ["rf.amnesia_restart"], "duration": "2s", "faults": [
        {"at": "1ms", "crash": "n1", "for": "400ms"},
        {"when": {"fact": "recovered", "times": 0}, "crash": "leader", "for": "50ms"}]})",
                                         "x", builtin_registry());
  ShrinkOptions options;
  options.max_replays = 1;
  options.max_steps = 0;  // shrinking by steps would remove the second crash
  const ShrinkOutcome outcome = shrink(failing, builtin_registry(), options);
  ASSERT_TRUE(outcome.recurs) << outcome.found;
  EXPECT_NE(write_scenario(*outcome.scenario.find("faults")).find("recovered"), std::string::npos);
}

TEST(SameFailure, TheFactThatEndsARecoveryMayHaveAnyName) {
  for (const std::string until : {"elected", "halted"}) {
    const Scenario scenario = load_scenario(
        R"({"protocol": "raft", "nodes": 3, "duration": "1s", "faults": [
            {"at": "1ms", "crash": "n1", "for": "5ms"},
            {"when": {"fact": "elected"}, "partition": "random", "for": "5ms"}],
            "max_down": {"nodes": 3, "recovering_until": ")" +
            until + "\"}}",
        "x", builtin_registry());
    const RunResult result = prepare_run(scenario, builtin_registry()).run();
    EXPECT_EQ(shrinking::has_chained_faults(scenario, builtin_registry(), result),
              until == "elected");
  }
}

TEST(SameFailure, ShrinkingStartsFromTheSettingsThatTheSeedDraws) {
  const Scenario swarm =
      test::load(test::scenario_path("mutants/raft/revote"),
                 {R"(/swarm={"chance": "100%", "config": {"/nodes": [6, 9]}})", "/seed=1"});
  const Scenario drawn = draw_ranges(swarm, builtin_registry(), swarm.seed).value_or(swarm);
  const ShrinkOutcome outcome = shrink_briefly(swarm, builtin_registry(), 1);
  EXPECT_GE(outcome.original.nodes, 6u);
  EXPECT_EQ(outcome.original.events, run_in(builtin_registry(), drawn.tree).events);
}

TEST(SameFailure, AFailureThatNeedsGroupsKeepsThemAndEveryOtherKey) {
  const Scenario failing =
      test::load(test::scenario_path("sharded_store/groups"),
                 {R"(/mutants=["sh.two_owners"])", R"(/configs={"raft": {"heartbeat": "40ms"}})"});
  const ShrinkOutcome outcome = shrink_briefly(failing, builtin_registry(), 60);
  ASSERT_TRUE(outcome.recurs);
  EXPECT_LT(outcome.shrunk.nodes, outcome.original.nodes);
  EXPECT_NE(outcome.scenario.find("groups"), nullptr);
  EXPECT_NE(outcome.scenario.find("configs"), nullptr);
  EXPECT_EQ(run_in(builtin_registry(), outcome.scenario).digest.hex(),
            outcome.scenario.at_pointer("/repro/digest")->text);
}

}  // namespace
}  // namespace ordain
