// Gives a forked program open files of its own.
//
// After fork(), the copy shares its pipes, eventfds, epoll instances and file offsets with the
// original. The runner creates new ones in the same state, sends them to the copy over a socket,
// and moves them to the old descriptor numbers. The copy then takes the locks again.
#pragma once

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

// Returns false if the state of an open file cannot be reproduced.
bool replace_open_files(const Machine& original, Machine& copy);

}  // namespace ordain::runner
