// Kernel AIO. A request is executed when it is submitted. If it syncs, its result is withheld until
// the disk has completed that sync, while the thread runs on.
#pragma once

#include "tools/programs/runner/call.h"

namespace ordain::runner {

Outcome create_async_context(Call& call);
Outcome destroy_async_context(Call& call);
Outcome submit_async_io(Call& call);
Outcome collect_async_results(Call& call);

// Releases the results whose syncs are complete. Returns whether there was one.
bool complete_async_io(Machine& machine);
bool has_async_sync(const Machine& machine);  // that is not complete

}  // namespace ordain::runner
