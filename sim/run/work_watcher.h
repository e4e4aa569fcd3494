// Shows the pending events to the liveness goals that watch them (sim/check/work_watcher.h).
#pragma once

#include "sim/base/time.h"

namespace ordain {

class Monitor;
class World;

// Calls the watchers if an interval has begun since `previous_step`.
void call_work_watchers(const Monitor& monitor, const World& world, Time previous_step);

}  // namespace ordain
