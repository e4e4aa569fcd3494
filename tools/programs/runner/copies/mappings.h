// Gives a forked program mappings of its own.
//
// After fork(), the copy still maps the original's files, and both use the same shared memory.
#pragma once

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

// Returns false if a mapping cannot be reproduced. It opens and closes files in the copy, which
// would release the copy's POSIX locks, so it must precede replace_open_files().
bool replace_mappings(const Machine& original, Machine& copy);

}  // namespace ordain::runner
