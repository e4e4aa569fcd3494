// Makes syncs take time, and separates a program's effects, so that a fault can fall between them.
//
// An effect is a file change, a sync or a send. With crash points, threads run on after an effect,
// but each parks at its next call that may have one, until the node has passed the crash point.
// A kill there can cut a long write, so the thread of such a write does not even see its result.
#pragma once

#include "tools/programs/runner/call.h"

namespace ordain::runner {

// Handles the call at which the thread rests, unless it has to wait behind a crash point.
Outcome handle_paced_call(Machine& machine, Thread& thread);

// Call it before the threads run in a step.
void begin_paced_step(Machine& machine, const ProgramInput& input);

// Notes a buffered write of the call that is being handled.
void note_buffered_write(Machine& machine, const LongWrite& write);

// Returns whether a thread waits for a sync or behind a crash point.
bool has_paced_thread(const Machine& machine);

}  // namespace ordain::runner
