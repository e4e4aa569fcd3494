// Sets up a forked child that runs foreign code, and whose only result is in shared memory.
#pragma once

#include "sim/base/time.h"

namespace ordain::platform {

// Turns off core dumps and standard input, and sends both output streams to `output`, or discards
// them if it is negative.
void detach_child(int output);

// Ends the child if it grows by 2 GB, or if it makes no progress for either time. The watchdog
// counts ticks, so a suspended child loses no time. `wall` may be kForever.
void start_watchdog(Duration cpu, Duration wall);
// Records progress, and sets the times until the next call.
void reset_watchdog(Duration cpu, Duration wall);

}  // namespace ordain::platform
