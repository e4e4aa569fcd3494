#include "sim/run/phases.h"

#include <gtest/gtest.h>

#include <array>
#include <functional>

#include "sim/base/assert.h"

namespace ordain::detail {
namespace {

constexpr Time at_second(int64_t second) { return Time{seconds(second).ns}; }

// The run heals at 10 s, and its bound is 5 s.
RunPhases phases_in(RunPhase phase) {
  RunPhases out(at_second(10), {.bound = seconds(5)});
  if (phase == RunPhase::recovery || phase == RunPhase::holding) out.heal();
  if (phase == RunPhase::holding) out.hold_until(at_second(30));
  if (phase == RunPhase::continuation) out.cancel_liveness();
  if (phase == RunPhase::ended) out.end();
  return out;
}

// Returns the initial of the phase to which `change` leads from each phase; '-' if it is refused.
std::string successors(const std::function<void(RunPhases&)>& change) {
  constexpr std::array kPhases{RunPhase::faults, RunPhase::recovery, RunPhase::holding,
                               RunPhase::continuation, RunPhase::ended};
  std::string out;
  for (const RunPhase from : kPhases) {
    RunPhases phases = phases_in(from);
    try {
      change(phases);
      for (size_t i = 0; i < kPhases.size(); ++i) {
        if (phases.is(kPhases[i])) out += "frhce"[i];
      }
    } catch (const AssertionError&) {
      out += '-';
    }
  }
  return out;
}

TEST(RunPhases, ChangeOnlyAsDrawn) {
  EXPECT_EQ(successors([](RunPhases&) {}), "frhce");
  EXPECT_EQ(successors(&RunPhases::heal), "r----");
  EXPECT_EQ(successors([](RunPhases& run) { run.begin_grace(seconds(1)); }), "-r---");
  EXPECT_EQ(successors([](RunPhases& run) { run.hold_until(at_second(20)); }), "-h---");
  EXPECT_EQ(successors([](RunPhases& run) { run.revoke_recovery(at_second(12)); }), "--r--");
  EXPECT_EQ(successors(&RunPhases::cancel_liveness), "cccc-");
  EXPECT_EQ(successors(&RunPhases::continue_after_end), "----c");
  EXPECT_EQ(successors(&RunPhases::end), "eeee-");
}

TEST(RunPhases, ARunContinuesOnce) {
  RunPhases phases = phases_in(RunPhase::ended);
  phases.continue_after_end();
  phases.end();
  EXPECT_THROW(phases.continue_after_end(), AssertionError);
}

TEST(RunPhases, ARevokedRecoveryGetsItsDeadlineBackUnlessThatHasPassed) {
  RunPhases phases = phases_in(RunPhase::recovery);
  phases.begin_grace(seconds(2));
  phases.hold_until(at_second(30));
  phases.revoke_recovery(at_second(16));
  EXPECT_EQ(phases.deadline(), at_second(17));
  phases.hold_until(at_second(30));
  phases.revoke_recovery(at_second(20));
  EXPECT_EQ(phases.deadline(), at_second(20));
  EXPECT_EQ(phases.healed_at(), at_second(10));
}

}  // namespace
}  // namespace ordain::detail
