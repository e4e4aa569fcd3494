// Calls that stop a thread only for the runner's bookkeeping: to place memory, to drop a lent
// descriptor, or to note a missing feature. Which calls stop depends on the host, so neither the
// schedule, nor the hash of the calls, nor the limit of a step sees these stops.
#pragma once

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

// Returns whether the filter must stop a call that the table allows.
bool needs_quiet_stop(long number);

// Does the bookkeeping for a call that is left to the kernel, and may answer it.
void finish_passed_call(Machine& machine, Thread& thread);

enum class StopKind : uint8_t { call, quiet_call, signal, other };

// Examines a stop with this wait status. After `call`, the thread rests at a call that needs its
// handler. After `quiet_call`, it can resume.
StopKind take_stop(Machine& machine, Thread& thread, int status);

}  // namespace ordain::runner
