#include "sim/run/grace_period.h"

#include <algorithm>

#include "sim/run/run_spec.h"
#include "sim/world/world.h"

namespace ordain {

Duration grace_for_timers(const World& world, Duration grace) {
  constexpr int64_t kPeriodsOfNever = 7, kMostPeriods = 40;
  if (grace < kDefaultGrace || grace > kForever / (kPeriodsOfNever * kTimersPerGrace)) return grace;
  Duration longest;
  for (NodeId node(0); node.value < world.size(); ++node.value) {
    for (const TimerSlot& timer : world.timers(node).slots()) {
      if (timer.state != TimerSlot::State::armed) continue;
      const Duration length = timer.deadline - timer.set;
      if (length < grace * kPeriodsOfNever) longest = std::max(longest, length);
    }
  }
  const Duration needed = seconds(longest.ns * kTimersPerGrace / seconds(1).ns);
  return std::clamp(needed, grace, grace * kMostPeriods);
}

}  // namespace ordain
