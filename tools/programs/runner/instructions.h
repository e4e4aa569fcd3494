// RDTSC and CPUID, which fault in a program and are emulated.
#pragma once

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

// Executes the instruction at which the thread has faulted. Returns false if it is another one.
bool emulate_instruction(MachineClock& clock, Tracee& tracee);

}  // namespace ordain::runner
