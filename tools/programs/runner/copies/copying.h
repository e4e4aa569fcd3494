// Copies a program whose threads all rest.
//
// fork() copies the memory, but only one thread. The runner knows all that the others wait for, so
// a new thread with the same registers is the same thread, and its virtual id stays.
#pragma once

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

// Returns false for a program with several processes or with a signalfd.
bool may_be_copied(const Machine& machine);

// Gives `copy` the process and threads of `original`, whose other state it already has. Returns
// false if that is not possible.
bool fork_machine(Machine& original, Machine& copy);

}  // namespace ordain::runner
