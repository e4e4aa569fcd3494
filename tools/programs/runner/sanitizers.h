// Follows the sanitizers that a program was built with.
//
// A runtime makes its system calls with its own instructions. The runner therefore sees a report
// wherever it is written, and never mistakes the program's own text for one. A process without a
// runtime is not affected at all.
#pragma once

#include <string>

#include "tools/programs/runner/call.h"
#include "tools/programs/runner/processes/layout.h"

namespace ordain::runner {

// Looks for a runtime in newly mapped code. `link` names its file in the thread's folder in /proc.
void find_sanitizer(Machine& machine, const Thread& thread, const std::string& link,
                    const MemoryRegion& region);

// Returns the options that the process's runtimes must read before its own variables.
std::string sanitizer_variables(const Process& process);

// Returns whether a runtime, or a process that one has started, makes the thread's current call.
bool is_call_of_sanitizer(const Process& process, const Tracee& tracee);

// These two add to Machine::sanitizer_reports.
void read_sanitizer_output(Call& call);
void end_sanitizer_output(Machine& machine, Process& process);

}  // namespace ordain::runner
