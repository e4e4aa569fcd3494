// The life cycle of threads and processes: clone, execve, exit and wait.
#pragma once

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

// Registers the real process of `tracee` as `process`, with its first thread.
Thread& add_process(Machine& machine, Process process, const Tracee& tracee);

// Ends a process with a wait status, and notifies its parent. The first process ends the program.
void end_process(Machine& machine, Process& process, int status);

// Lets the thread that has created the process with vfork() continue.
void release_vfork_parent(Machine& machine, Process& process);

// Returns "exited with status 1" or "was killed by SIGSEGV" for a status of wait().
std::string describe_end(int status);

}  // namespace ordain::runner
