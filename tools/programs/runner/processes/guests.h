// Runs the programs of other nodes on this machine (sim/core/guest.h). A guest's processes are its
// first one and all descendants. They end with that first process, or with the machine's program.
#pragma once

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

void add_guests(Machine& machine, const Command& command);

// Requires that the thread is in no UserScope.
void follow_guest_order(Machine& machine, const GuestOrder& order);

// Call it after a guest's process has ended.
void note_guest_exit(Machine& machine, const Process& process, int status);

// Call it after the thread has changed a file. Returns whether the change is reported. The thread
// must then nap, so that a fault can follow the change directly.
bool note_guest_change(Machine& machine, const Thread& thread);

std::vector<GuestReport> take_guest_reports(Machine& machine);

}  // namespace ordain::runner
