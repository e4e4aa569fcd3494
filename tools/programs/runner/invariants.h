// The full check of a machine's state, which any handler of a system call may change.
#pragma once

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

// Throws BrokenMachine. Requires that no step is in progress. Makes no system call, and takes time
// in proportion to the number of threads and sockets.
void check_invariants(const Machine& machine);

}  // namespace ordain::runner
