// pidfds. A pipe stands in for each, and gets a byte when its process ends.
#pragma once

#include "tools/programs/runner/call.h"

namespace ordain::runner {

// Returns the new descriptor, or a negated errno.
long open_process_handle(Call& call, int id, int flags);
std::optional<int> process_of_handle(const Call& call, int number);
Outcome signal_through_handle(Call& call);

// Forgets the closed handles, and makes those of this process readable if it has ended.
void update_process_handles(Machine& machine, const Process& process);

}  // namespace ordain::runner
