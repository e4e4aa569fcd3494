// The length of the grace period, which must outlast the timers for which a pending run may wait.
#pragma once

#include "sim/base/time.h"

namespace ordain {

class World;

// Recovery may take several timeouts in a row.
inline constexpr int64_t kTimersPerGrace = 30;

// Returns `grace`, lengthened for the longest timer that is running. A period that is shorter than
// the default is deliberate, and stays. A timer of seven periods or more stands for "never".
Duration grace_for_timers(const World& world, Duration grace);

}  // namespace ordain
