// However the steps of synchronous 3PC are rearranged, they remain a run with bounded delays.
#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/explore/shrink/shrink.h"
#include "sim/explore/steps/quiet_scenario.h"
#include "sim/explore/steps/random_schedule.h"
#include "sim/run/run.h"
#include "sim/scenario/prepared_run.h"
#include "tests/support/scenarios.h"

namespace ordain::stepwise {
namespace {

constexpr uint64_t kRearrangements = 60;

// Replays rearrangements of a run of the correct protocol, in which two servers crash.
class RearrangedCommit {
 public:
  RearrangedCommit(const std::string& network, bool bounded) {
    const Registry& registry = builtin_registry();
    const Scenario scenario = load_scenario(
        R"({"name": "x", "protocol": "three_phase_commit", "nodes": 3, "duration": "2s", "seed": 1,
            "clients": {"count": 2, "operations": 4}, "disk": {"latency": "2ms"},
            "faults": [{"at": "65ms", "crash": "n1", "unsent_to": "all", "for": "5ms"},
                       {"at": "150ms", "crash": "n2", "unsent_to": "all", "for": "500ms"}],
            "network": )" +
            network + "}",
        "x", registry);
    Recording recording =
        record_steps(prepare_run(scenario, registry).spec, scenario.seed, Until::healing, 10'000);
    recording.interrupted = true;
    replayer.emplace(ReplaySetting{
        prepare_run(quiet_scenario(scenario, recording, false, registry), registry).spec,
        scenario.seed, link_rules(scenario, scenario, recording, registry), Time{} + seconds(4),
        [](const Violation&) { return true; }, std::vector<bool>(5, true),
        bounded ? synchrony_of(scenario, recording, registry) : std::nullopt});
    model_ = recording.steps;
    EXPECT_FALSE(replayer->fails(model_, Fallback::none));
    EXPECT_EQ(model_.size(), recording.steps.size());
  }

  bool fails(uint64_t number) {
    steps = random_schedule(model_, replayer->size(), number);
    return replayer->fails(steps, Fallback::newest);
  }

  std::optional<Replayer> replayer;
  StepList steps;

 private:
  StepList model_;
};

void expect_spaced_faults(const std::vector<FaultRule>& faults) {
  for (size_t i = 1; i < faults.size(); ++i) {
    const bool crashes = faults[i].action.as<faults::Crash>() != nullptr;
    EXPECT_GE(faults[i].trigger.at - faults[i - 1].trigger.at, milliseconds(crashes ? 80 : 5));
  }
}

TEST(Synchrony, NoRearrangementAccusesTheCorrectProtocol) {
  for (const char* network : {R"({"delay": {"uniform": ["1ms", "20ms"]}})", R"({"delay": "20ms"})",
                              R"({"fifo": true, "duplicate": "20%"})"}) {
    RearrangedCommit commit(network, true);
    for (uint64_t i = 0; i < kRearrangements; ++i) {
      SCOPED_TRACE(network + std::to_string(i));
      ASSERT_FALSE(commit.fails(i));
      const Timetable timetable = commit.replayer->timetable(commit.steps);
      expect_spaced_faults(timetable.faults);
      const RunSpec spec = with_timetable(commit.replayer->setting().spec, timetable);
      const Recording timed = record_steps(spec, 1, Until::end, 10'000);
      ASSERT_EQ(timed.steps.size(), commit.steps.size());
      ASSERT_LE(timed.longest_delay, microseconds(20'001));
      ASSERT_LE(timed.longest_write, microseconds(2'001));
      ASSERT_TRUE(timed.lost.empty());
    }
  }
}

TEST(Synchrony, APartitionBeforeACrashBecomesAnInterruptedBroadcast) {
  ShrinkOptions options;
  options.max_replays = 1;
  options.max_steps = 20'000;
  const Scenario failing =
      test::load(test::scenario_path("mutants/three_phase_commit/coord_abort_in_precommit"));
  EXPECT_TRUE(shrink(failing, builtin_registry(), options).by_steps);
}

TEST(Synchrony, WithoutTheBoundsSomeRearrangementDoes) {
  RearrangedCommit commit(R"({"delay": {"uniform": ["1ms", "20ms"]}})", false);
  bool accused = false;
  for (uint64_t i = 0; i < kRearrangements && !accused; ++i) accused = commit.fails(i);
  EXPECT_TRUE(accused);
}

}  // namespace
}  // namespace ordain::stepwise
