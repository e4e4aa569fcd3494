// Futexes, emulated with first-in, first-out queues. They do not span processes.
#pragma once

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

// Wakes up to `count` threads that wait at `address`, and returns their number.
long wake_futex(Machine& machine, int process, uint64_t address, int count, uint32_t bits = ~0U);

}  // namespace ordain::runner
