// The phase of a run, and the time at which it ends. Each change of phase is asserted:
//
//   faults -> recovery <-> holding      each of these -> continuation or ended
//   continuation <-> ended              a run continues at most once
#pragma once

#include "sim/base/time.h"
#include "sim/run/run_spec.h"

namespace ordain::detail {

enum class RunPhase : uint8_t { faults, recovery, holding, continuation, ended };

class RunPhases {
 public:
  RunPhases(Time healing, LivenessSpec liveness) : deadline_(healing), liveness_(liveness) {}

  bool is(RunPhase phase) const { return phase_ == phase; }
  bool is_healed() const { return is(RunPhase::recovery) || is(RunPhase::holding); }
  Time deadline() const { return deadline_; }
  bool has_deadline() const { return deadline_ != Time::max(); }  // false from a continuation on
  bool awaits_healing() const { return is(RunPhase::faults) && has_deadline(); }
  Time healed_at() const { return healed_at_; }
  const LivenessSpec& liveness() const { return liveness_; }  // `grace` is the latest period's
  uint32_t grace_periods() const { return grace_periods_; }   // that have begun
  bool is_liveness_cancelled() const { return is_liveness_cancelled_; }

  void set_deadline(Time time) { deadline_ = time; }
  void heal();  // at the deadline
  void begin_grace(Duration length);
  void hold_until(Time time);
  void revoke_recovery(Time now);  // the earlier deadline applies again, or `now` if that is later
  void cancel_liveness();          // begins a continuation, unless it has begun
  void continue_after_end();
  void end();

 private:
  RunPhase phase_ = RunPhase::faults;
  bool is_liveness_cancelled_ = false;
  uint32_t grace_periods_ = 0;
  Time deadline_;
  Time recovery_deadline_;  // while holding
  Time healed_at_;
  LivenessSpec liveness_;
};

}  // namespace ordain::detail
