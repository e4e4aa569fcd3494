// Lets a command report its results even if its remaining work destroys its memory.
#pragma once

namespace ordain {

// Forks, and returns true in the child, which continues the command. This process waits and exits
// as the child does. It returns false instead if the child crashes before settle_exit_status().
// Without resources for a child, it returns true.
bool continue_with_standby();

// Says that the results are about to be printed, so the standby process must not print them again.
// A later crash gives this status, or 2 for 0. Does nothing without a standby process.
void settle_exit_status(int status);

}  // namespace ordain
