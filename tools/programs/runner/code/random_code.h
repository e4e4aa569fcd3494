// Where the machine cannot trap the instructions that make runs differ, the runner replaces them
// with ones that always fault, when their file is mapped.
#pragma once

#include "tools/programs/runner/processes/layout.h"

namespace ordain::runner {

// Patches a new mapping of the file that `link` names in the process's folder in /proc. Adds the
// file to Machine::real_randomness if some of the instructions may remain.
void hide_random_instructions(Machine& machine, const Tracee& tracee, const std::string& link,
                              const MemoryRegion& code);

}  // namespace ordain::runner
