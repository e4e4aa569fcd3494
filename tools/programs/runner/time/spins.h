// Finds threads that wait for another one in a loop without system calls.
//
// If two rounds of a loop pass through the same registers, it does not matter how often the loop
// has run. The thread is then stopped at the loop's least state, which does not depend on when the
// runner looked. A loop that counts its rounds is not found.
#pragma once

#include "tools/programs/runner/tracee.h"

namespace ordain::runner {

// A brief search is cheap and cautious enough for a thread that has only just begun to compute.
enum class SpinSearch : uint8_t { brief, full };

// Single-steps a thread that is stopped between two instructions, with its registers loaded.
// Returns whether it spins.
bool stop_in_spin(Tracee& tracee, SpinSearch search);

}  // namespace ordain::runner
