#include "sim/run/policy.h"

#include <gtest/gtest.h>

#include "sim/run/faults_so_far.h"
#include "tests/unit/run/noting_puppets.h"

namespace ordain {
namespace {

using test::make;
using test::noting;
using test::puppets;
using test::Watch;

// Grants one grace period, as long as the spec's duration.
class OneMoreDuration final : public detail::RunPolicy {
 public:
  std::unique_ptr<RunPolicy> clone() const override {
    return std::make_unique<OneMoreDuration>(*this);
  }
  void begin(const RunSpec& spec) override { grace_ = spec.duration; }
  std::optional<Duration> grant_grace(const detail::PolicyContext&) override {
    return std::exchange(grace_, std::nullopt);
  }

 private:
  std::optional<Duration> grace_;
};

RunSpec awaiting_notes(uint64_t goal, uint64_t bad = ~uint64_t{0}) {
  RunSpec out = puppets(1, noting());
  Watch watch;
  watch.what = PropertyKind::eventually;
  watch.goal = goal;
  watch.bad = bad;
  out.group().properties = {make(watch)};
  return out;
}

TEST(RunPolicy, EachCopyOfARunHasItsOwnWhichSeesTheEditedSpec) {
  RunSpec spec = awaiting_notes(35);
  spec.policy = std::make_shared<OneMoreDuration>();
  EXPECT_EQ(run(spec, 1).liveness.outcome, LivenessOutcome::never);
  spec.duration = seconds(3);
  for (ordain::Run& copy : std::vector(2, ordain::Run(spec, 1))) {
    while (copy.step()) {
    }
    EXPECT_EQ(copy.finish().liveness.outcome, LivenessOutcome::late);
  }
}

// Only a protocol tries the grace period on a copy, and then ends at the bound.
TEST(RunPolicy, TheDefaultFollowsTheSubject) {
  RunSpec spec = awaiting_notes(1);
  spec.group().build = puppets(1, {}).group().build;
  spec.liveness.grace = seconds(5);
  EXPECT_EQ(run(spec, 1).virtual_time, test::at(seconds(2)));
  spec.group().subject = TestSubject::workload;
  EXPECT_EQ(run(spec, 1).virtual_time, test::at(seconds(7)));
}

TEST(Run, OneStepMayReachTheGoalAndViolateAProperty) {
  const RunResult result = run(awaiting_notes(2, 12), 1);
  EXPECT_EQ(result.liveness.outcome, LivenessOutcome::on_time);
  ASSERT_EQ(result.violations.size(), 1u);
  EXPECT_EQ(result.violations[0].reason, "noted 12");
}

TEST(Run, DuplicatesAreFaultsThatInterruptNothing) {
  RunSpec spec = puppets(3, noting());
  spec.liveness.on = false;
  const auto faults_at_end = [&] {
    ordain::Run running(spec, 1);
    while (running.step()) {
    }
    return faults_so_far(running.world());
  };
  EXPECT_FALSE(faults_at_end().any());
  spec.network.all.duplicate = {1, 2};
  EXPECT_TRUE(faults_at_end().any());
  EXPECT_FALSE(faults_at_end().may_interrupt());
  spec.network.all.loss = {1, 2};
  EXPECT_TRUE(faults_at_end().may_interrupt());
}

}  // namespace
}  // namespace ordain
