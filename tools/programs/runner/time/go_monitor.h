// Lets Go's monitor thread sleep on while its program is idle.
//
// The monitor preempts long computations, and takes processors from threads in system calls. If it
// wakes to find neither, it waits for a futex, and the program's next call wakes it for another
// nap. The runner saves those three stops, and starts the next nap at the same time by itself.
// Within two rounds, the monitor has dealt with a blocked thread, and can sleep on for a while.
#pragma once

#include "tools/programs/runner/call.h"

namespace ordain::runner {

// Returns the state of a nap until `end`, if the sleep of `requested` nanoseconds is a monitor's.
std::optional<MonitorNap> begin_monitor_nap(Call& call, int64_t requested, Deadline end);

// Call it at the start of each thread's turn, before its Wait is cleared.
void count_monitor_round(Machine& machine, const Thread& thread);

// Sets the deadlines of such naps, once all threads wait. Returns whether one has ended.
bool adjust_monitor_naps(Machine& machine);

// Go's scheduler sleeps briefly before it steals a goroutine that has just become ready. Call this
// while a thread is held, or else that thread's goroutines could not run in the meantime.
void end_sleeps_of_go_thieves(Machine& machine);

}  // namespace ordain::runner
