// Clocks, sleeps and timers in virtual time.
#pragma once

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

// Sets the clocks, and fires the timers that are due.
void advance_clock(Machine& machine, int64_t now, int64_t wall_offset);

// Adds virtual time in which the thread would have been running to its CPU clocks.
void charge_cpu_time(Machine& machine, Thread& thread, int64_t time);

// Returns the least difference between two readings of a clock.
int64_t clock_tick(const Machine& machine);

// Updates the clock in the thread's vDSO, if it is out of date or another process has run.
void publish_clock(Machine& machine, const Thread& thread);

// Saves the machine's latest clock reading, before the memory that holds it goes away.
void save_last_reading(Machine& machine);

// Moves the timerfds that the process has closed to another descriptor of the same file. Drops
// those without one, which an epoll instance would otherwise report.
void follow_closed_timers(Machine& machine, Process& process);

// Returns the earliest deadline of a thread or timer.
int64_t next_deadline(const Machine& machine);

}  // namespace ordain::runner
