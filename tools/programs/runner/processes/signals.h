// Signals among a program's own processes.
//
// A signal waits in the runner until its thread runs, so that it always arrives at a system call.
#pragma once

#include <string>

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

// Sends a signal to a thread or, if `thread_id` is 0, to the first one that would accept it.
void send_signal(Machine& machine, Process& process, int thread_id, int signal,
                 const SignalOrigin& origin);

// These move signals to the thread that were sent to its process while all threads blocked them.
void claim_signals(Machine& machine, Thread& thread, SignalSet wanted);
void claim_unblocked_signals(Machine& machine, Thread& thread);

// Notifies the process's parent of its end, stop or continuation. `status` is as for wait().
void notify_parent(Machine& machine, const Process& process, int status);

// Returns what SIGCHLD and waitid() report of such a status.
SignalOrigin describe_status(int id, int status);

// Sends the signals of PR_SET_PDEATHSIG to the children of a thread or, for 0, of all threads.
void signal_orphans(Machine& machine, const Process& parent, int thread_id);

// Returns whether the process ignores SIGCHLD or has SA_NOCLDWAIT, so that it gets no zombies.
bool discards_children(Machine& machine, const Process& parent);

// Returns whether a pending signal ends the thread's wait.
bool has_deliverable_signal(const Thread& thread);

// Returns whether the signals that are about to interrupt the thread's call let it start again.
bool restarts_after_signal(Thread& thread);

// Hands the thread's queued signals to the kernel, just before the thread resumes.
void raise_queued_signals(const Process& process, Thread& thread);

// Handles a stop for a signal. Returns the signal that the thread must receive, or 0.
int on_signal_stop(Machine& machine, Thread& thread, int signal);

}  // namespace ordain::runner
