// Saves the counters of gcov and llvm-cov in forked processes, which skip the handlers of exit().
#pragma once

#include <sys/types.h>

namespace ordain::platform {

// Returns whether a part of this program was compiled for either tool.
bool has_line_counters();

// Calls fork(). The child's counters start at zero if the tool's library can reset them. GCC links
// that function only into a program that names it.
pid_t fork_with_line_counters();

// Adds this child's counters to the tool's files. Call it once, just before _exit().
void save_line_counters();

}  // namespace ordain::platform
