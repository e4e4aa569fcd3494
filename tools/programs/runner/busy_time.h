// Lets time pass while a program stays busy, so that a test's own timeout can end it.
//
// The runner counts calls and clock readings until a step ends with all threads waiting of their
// own accord. Beyond a fixed count, each further one costs virtual time, and slightly more than the
// last. The thread that makes it pays with a nap, so other threads and their timers stay on time.
// The price rises only slowly, because the napping thread may hold a lock.
#pragma once

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

// Call it at the start of each thread's turn, before its Wait is cleared.
void begin_busy_turn(const Machine& machine, Thread& thread);

// Counts the new call at which the thread rests. Returns whether it has parked the thread.
bool nap_for_busy_call(Machine& machine, Thread& thread);

// Counts the readings with which the thread has exhausted its clock. Returns their price.
int64_t charge_clock_readings(Machine& machine, Thread& thread);

// Such a thread's clock gets no lag (vdso.h), because more readings would need a longer nap.
bool pays_for_work(const Machine& machine, const Thread& thread);

// Returns whether a signal ends such a thread's nap, as it would interrupt a computation. Go needs
// that to preempt the thread, and to print its stack at a timeout.
bool has_interrupted_busy_nap(const Machine& machine, const Thread& thread);

// Call it once all threads are parked.
void end_busy_step(Machine& machine);

}  // namespace ordain::runner
