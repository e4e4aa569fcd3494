// The rules that keep shrinking by steps sound, on lists of steps that break them.
#include <gtest/gtest.h>

#include <algorithm>

#include "protocols/builtin.h"
#include "sim/explore/shrink/shrink.h"
#include "sim/explore/steps/quiet_scenario.h"
#include "sim/scenario/prepared_run.h"
#include "tests/support/scenarios.h"

namespace ordain::stepwise {
namespace {

// A recorded run of three Raft servers, whose first replay has set the limits.
class RecordedRun {
 public:
  explicit RecordedRun(const std::string& members) {
    const Registry& registry = builtin_registry();
    const Scenario scenario = load_scenario(
        R"({"name": "x", "protocol": "raft", "nodes": 3, "duration": "1s", )" + members + "}", "x",
        registry);
    const Recording recording =
        record_steps(prepare_run(scenario, registry).spec, scenario.seed, Until::healing, 10'000);
    replayer_.emplace(ReplaySetting{
        prepare_run(quiet_scenario(scenario, recording, false, registry), registry).spec,
        scenario.seed, link_rules(scenario, scenario, recording, registry), Time{} + seconds(5),
        [](const Violation&) { return false; }});
    steps = recording.steps;
    replayer_->fails(steps, Fallback::none);
    EXPECT_EQ(steps.size(), recording.steps.size());
  }

  // Returns the steps that happen if the first step that `goes` selects is removed.
  StepList without_first(const std::function<bool(const Step&)>& goes) {
    StepList rest = steps;
    rest.erase(std::find_if(rest.begin(), rest.end(), goes));
    replayer_->fails(rest, Fallback::none);
    return rest;
  }
  StepList without_first(Step::Kind kind) {
    return without_first([&](const Step& step) { return step.kind == kind; });
  }

  StepList steps;

 private:
  std::optional<Replayer> replayer_;
};

auto count_kind(const StepList& steps, Step::Kind kind) {
  return std::count_if(steps.begin(), steps.end(), [&](const Step& s) { return s.kind == kind; });
}

TEST(SteppedCluster, ReportsTheFactsOfSurvivingWritesOnlyUnderNewerRules) {
  for (const std::string engine : {"0.8", "0.10"}) {
    const Scenario scenario = load_scenario(
        R"({"protocol": "raft", "nodes": 3, "disk": {"latency": "5ms"}, "fault_semantics": ")" +
            engine + "\"}",
        "x", builtin_registry());
    SteppedCluster cluster(prepare_run(scenario, builtin_registry()).spec);
    const StepPick slow_write{Stream::disk, static_cast<uint8_t>(DiskAspect::latency), 0, 0, 1};
    const Step start, crash{Step::Kind::crash};
    const Step timeout{.kind = Step::Kind::timer,
                       .picks = std::make_shared<StepPicks>(1, slow_write)};
    cluster.start(start, nullptr);
    cluster.fire(timeout, Time{} + seconds(1), 0);
    cluster.observations().facts.clear();
    cluster.inject(crash, Time{} + seconds(1));
    EXPECT_EQ(cluster.observations().facts.empty(), engine == "0.8");
  }
}

TEST(StepRules, NoMoreServersAreDownThanInTheOriginal) {
  RecordedRun run(R"("faults": [{"at": "300ms", "crash": "n1", "for": "100ms"},
                                {"at": "600ms", "crash": "n2", "for": "100ms"}])");
  ASSERT_EQ(count_kind(run.steps, Step::Kind::crash), 2);
  EXPECT_EQ(count_kind(run.without_first(Step::Kind::restart), Step::Kind::crash), 1);
}

TEST(StepRules, ACrashThatWaitsForAFactNeedsIt) {
  RecordedRun run(R"("faults": [{"when": {"fact": "elected"}, "after": "1ms", "crash": "any"}])");
  ASSERT_EQ(count_kind(run.steps, Step::Kind::crash), 1);
  EXPECT_EQ(count_kind(run.without_first(Step::Kind::timer), Step::Kind::crash), 0);
}

TEST(StepRules, NoClockIsFurtherOffThanInTheOriginal) {
  RecordedRun run(R"("faults": [{"at": "300ms", "clock": {"target": "n1", "jump": "50ms"}},
                                {"at": "400ms", "clock": {"target": "n1", "jump": "-50ms"}},
                                {"at": "500ms", "clock": {"target": "n1", "jump": "50ms"}}])");
  const StepList rest = run.without_first(
      [](const Step& step) { return step.kind == Step::Kind::clock && step.at.ns > 350'000'000; });
  EXPECT_LE(rest.back().at, Time{} + milliseconds(500));
}

TEST(StepRules, OnlyAnUnreliableLinkPassesOverAMessage) {
  const auto deliveries_after_a_gap = [](const std::string& network) {
    RecordedRun run(R"("network": )" + network);
    const Step gap = *std::find_if(run.steps.begin(), run.steps.end(), [](const Step& step) {
      return step.kind == Step::Kind::deliver && step.type->name == "RequestVoteReply";
    });
    const StepList rest = run.without_first([&](const Step& step) { return step.id == gap.id; });
    return std::count_if(rest.begin(), rest.end(), [&](const Step& step) {
      return step.from == gap.from && step.node == gap.node;
    });
  };
  EXPECT_EQ(deliveries_after_a_gap(R"({"fifo": true})"), 0);
  EXPECT_EQ(deliveries_after_a_gap(R"({"delay": "2ms"})"), 0);
  EXPECT_GT(deliveries_after_a_gap(R"({"fifo": true, "loss": "0.01%"})"), 0);
  EXPECT_GT(deliveries_after_a_gap("{}"), 0);
}

// Demands a leader within 100 ms of the start, and does not declare that it measures time.
class PromptLeader final : public PropertyOf<PromptLeader> {
 public:
  explicit PromptLeader(const FactType* elected) : elected_(elected) {}
  std::string_view name() const override { return "prompt_leader"; }
  std::vector<const FactType*> facts() const override { return {elected_}; }
  void on_fact(const FactEvent& event, Report& report) override {
    if (event.time > Time{} + milliseconds(100)) report.violated(name(), "it is late", event);
  }

 private:
  const FactType* elected_;
};

TEST(StepStage, NoticesAPropertyThatMeasuresTimeWithoutDeclaringIt) {
  Protocol raft = *builtin_registry().find("raft");
  const FactType* elected =
      *std::find_if(raft.facts.begin(), raft.facts.end(),
                    [](const FactType* type) { return type->name == "elected"; });
  raft.properties = {
      {"prompt_leader", "a leader is elected soon", PropertyKind::always,
       [elected](const ClusterPlan&) { return std::make_unique<PromptLeader>(elected); }}};
  raft.mutants.clear();
  Registry registry;
  registry.add(std::move(raft));
  ShrinkOptions options;
  options.max_replays = 1;
  options.max_steps = 10'000;
  const ShrinkOutcome outcome =
      shrink(load_scenario(R"({"name": "x", "protocol": "raft", "nodes": 5})", "x", registry),
             registry, options);
  ASSERT_TRUE(outcome.recurs);
  EXPECT_GT(outcome.steps_replayed, 0U);
  EXPECT_FALSE(outcome.by_steps);
}

TEST(StepStage, AnInterruptLeavesAReproOfTheStepsSoFar) {
  ShrinkOptions options;
  options.max_replays = 1;
  options.max_steps = 100'000'000;
  options.stop = [asked = 0]() mutable { return ++asked > 30; };
  // The pauses allow late timers. Without them, the first stage's steps need not be a valid run.
  const Scenario failing =
      test::load(test::scenario_path("mutants/raft/stale_vote_resp"),
                 {"/seed=13", R"(/faults/-={"at": "9s", "pause": "any", "for": "1ms"})",
                  R"(/faults/-={"at": "9s", "pause": "any_client", "for": "1ms"})"});
  const ShrinkOutcome outcome = shrink(failing, builtin_registry(), options);
  EXPECT_TRUE(outcome.by_steps);
  EXPECT_FALSE(outcome.in_budget);
  EXPECT_LT(outcome.steps_replayed, 300'000U);
}

}  // namespace
}  // namespace ordain::stepwise
