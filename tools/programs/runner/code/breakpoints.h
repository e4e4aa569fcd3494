// Sets breakpoints at the sites of code/sites.h, and hides their traps from the program.
//
// Only x86-64 has such sites. A trap makes Linux unblock SIGTRAP, and reset its action if it was
// blocked or ignored. The runner therefore follows both settings, and restores them.
#pragma once

#include "tools/programs/runner/code/sites.h"
#include "tools/programs/runner/processes/layout.h"

namespace ordain::runner {

// Returns the site at this offset, or null.
const CodeSite* find_code_site(const CodeSites& sites, uint64_t offset);

// These two record code that a process has loaded. note_new_image() comes first after an execve.
void note_new_image(Process& process);
void note_mapped_code(const Machine& machine, Process& process, const MemoryRegion& region,
                      bool is_library);
// Call it at the entry of each system call. Code that the call remaps loses its breakpoints.
void release_changed_code(Process& process, const Tracee& tracee);
void release_all_code(Process& process, const Tracee& tracee);

// Leaves an instruction alone if the program has changed it.
void set_breakpoint(const Tracee& tracee, const MappedCode& code, const CodeSite& site, bool on);
// Executes the instruction at which the thread has stopped, and keeps its breakpoint.
void step_over_breakpoint(Tracee& tracee, const MappedCode& code, const CodeSite& site);

// Call it whenever a thread is about to resume, with a signal or 0. Returns whether SIGTRAP is
// blocked from then until the next stop; false in a process without breakpoints.
bool follow_trap_signal(Process& process, const Thread& thread, int signal);
// Undoes what a trap has changed. The thread may come to rest.
void restore_trap_signal(const Process& process, Thread& thread, bool was_blocked);

}  // namespace ordain::runner
