// Starts a program's first process, and prepares each image that a process executes.
#pragma once

#include "tools/programs/runner/machine.h"
#include "tools/programs/runner/runner.h"

namespace ordain::runner {

// Returns the path in a script's #! line, or "".
std::string interpreter_of(const std::string& path);

// Leaves the first thread resting before its first instruction, or ends the program with the reason
// why it cannot be started. Requires that the thread is in no UserScope.
void spawn(Machine& machine, const Command& command, const std::string& guest = "");

// Installs the vDSO and the instruction traps. Requires that the thread has just stopped in execve.
void prepare_image(Machine& machine, Thread& thread);

}  // namespace ordain::runner
