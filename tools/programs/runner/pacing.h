// Makes syncs take time, and separates a program's effects, so that a fault can fall between them.
//
// An effect is a file change, a sync or a send. With crash points, threads run on after an effect,
// but each parks at its next call that may have one, until the node has passed the crash point.
#pragma once

#include "tools/programs/runner/call.h"

namespace ordain::runner {

// Handles the call at which the thread rests, unless it has to wait behind a crash point.
Outcome handle_paced_call(Machine& machine, Thread& thread);

// Returns whether a thread waits for a sync or behind a crash point.
bool has_paced_thread(const Machine& machine);

}  // namespace ordain::runner
