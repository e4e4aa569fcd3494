// Sets up a forked child that runs foreign code, and whose only result is in shared memory.
#pragma once

#include "sim/base/time.h"

namespace ordain::platform {

// Turns off core dumps and standard input, and sends both output streams to `output`, or discards
// them if it is negative.
void detach_child(int output);

// Ends the child if a handler hangs, if it grows by 2 GB, or if it makes no progress for `wall`,
// which may be kForever. That time is counted in ticks, so a suspended child loses none.
void limit_child(Duration wall);
// Records progress, and sets the time until the next call.
void expect_progress_within(Duration wall);

}  // namespace ordain::platform
