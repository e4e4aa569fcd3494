// The memory that this process may use, from which the bounds on its inputs and jobs are derived.
#pragma once

#include <cstdint>

namespace ordain::platform {

// Returns the smallest of the machine's memory, the process's resource limits and, on Linux, the
// limits of its control group, in bytes. The first call determines the value.
uint64_t usable_memory();

// Returns one job for each usable processor, as far as each can have `memory_per_job` bytes, and at
// least one. An eighth of the memory is left for the jobs' parent.
unsigned usable_jobs(uint64_t memory_per_job);

}  // namespace ordain::platform
