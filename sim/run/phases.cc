#include "sim/run/phases.h"

#include <algorithm>
#include <utility>

#include "sim/base/assert.h"

namespace ordain::detail {

void RunPhases::heal() {
  SIM_ASSERT(is(RunPhase::faults) && liveness_.on);
  phase_ = RunPhase::recovery;
  healed_at_ = std::exchange(deadline_, deadline_ + liveness_.bound);
}

void RunPhases::begin_grace(Duration length) {
  SIM_ASSERT(is(RunPhase::recovery));
  ++grace_periods_;
  liveness_.grace = length;
  deadline_ = deadline_ + length;
}

void RunPhases::hold_until(Time time) {
  SIM_ASSERT(is(RunPhase::recovery));
  phase_ = RunPhase::holding;
  recovery_deadline_ = std::exchange(deadline_, time);
}

void RunPhases::revoke_recovery(Time now) {
  SIM_ASSERT(is(RunPhase::holding));
  phase_ = RunPhase::recovery;
  deadline_ = std::max(recovery_deadline_, now);
}

void RunPhases::cancel_liveness() {
  SIM_ASSERT(!is(RunPhase::ended));
  phase_ = RunPhase::continuation;
  deadline_ = Time::max();
  liveness_.on = false;
  is_liveness_cancelled_ = true;
}

void RunPhases::continue_after_end() {
  SIM_ASSERT(is(RunPhase::ended) && has_deadline());
  phase_ = RunPhase::continuation;
  deadline_ = Time::max();
}

void RunPhases::end() {
  SIM_ASSERT(!is(RunPhase::ended));
  phase_ = RunPhase::ended;
}

}  // namespace ordain::detail
