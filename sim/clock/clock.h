// One node's clock.
//
// Fault model: a clock's reading may be off by a constant (skew), run fast or slow by parts per
// million (drift), jump forward or backward, or stand still (frozen). A node's timers are measured
// by the same oscillator: they drift with the clock, but neither jump nor freeze with its reading,
// as a kernel's monotonic timers would not. A timer that is already armed keeps its deadline when
// a drift begins; one that a slow clock stretched is shortened when that drift ends.
// Not modelled: leap seconds, NTP slewing.
#pragma once

#include <cstdint>

#include "sim/base/describe.h"
#include "sim/base/time.h"

namespace ordain {

class Clock {
 public:
  Clock() = default;
  Clock(Duration skew, int64_t drift_ppm)
      : base_local_{skew.ns}, drift_ppm_(drift_ppm), usual_drift_ppm_(drift_ppm) {}

  // What the node reads at virtual time `now`.
  LocalTime read(Time now) const;
  // How long a timer of `local` on this clock takes in virtual time, rounded up; at most kForever.
  Duration to_virtual(Duration local) const;
  // How long the `rest` of a timer that was set under a drift of `ppm` takes on this clock.
  Duration rescaled(Duration rest, int64_t ppm) const;
  // Returns the deadline of a timer that has run under a drift of `ppm`, now that this clock's
  // drift has changed. Only a timer that a slower clock has stretched follows the change, and so
  // does `ppm`.
  Time hastened(Time now, Time deadline, int32_t& ppm) const {
    if (ppm >= 0 || ppm >= drift_ppm_ || deadline <= now) return deadline;
    const Time sooner = now + rescaled(deadline - now, ppm);
    ppm = static_cast<int32_t>(drift_ppm_);
    return sooner < deadline ? sooner : deadline;
  }

  void jump(Time now, Duration by);  // forward or backward
  void set_drift(Time now, int64_t ppm);
  void restore_drift(Time now) { set_drift(now, usual_drift_ppm_); }  // as it was made
  void freeze(Time now);
  void thaw(Time now);  // the reading goes on from where it stood

  Duration offset(Time now) const { return {read(now).ns - now.ns}; }
  // What skew, jumps and freezes have added to the reading; drift does not count.
  Duration steps(Time now) const;
  int64_t drift_ppm() const { return drift_ppm_; }
  bool frozen() const { return frozen_; }

 private:
  void rebase(Time now);
  int64_t ticks_since_base(Time now) const;

  Time base_virtual_;
  LocalTime base_local_;
  int64_t base_monotonic_ = 0;
  int64_t drift_ppm_ = 0;
  int64_t usual_drift_ppm_ = 0;
  bool frozen_ = false;
};

}  // namespace ordain
