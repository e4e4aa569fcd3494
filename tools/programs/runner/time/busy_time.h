// Lets time pass while a program stays busy, so that a test's own timeout can end it.
//
// The runner counts calls and clock readings until a step ends with all threads idle. Beyond a
// fixed count, each further one costs virtual time, and slightly more than the last. Only the
// thread that makes it is delayed, so other threads and their timers stay on time. The cost rises
// only slowly, because the delayed thread may hold a lock.
#pragma once

#include "tools/programs/runner/machine.h"

namespace ordain::runner {

// Call it at the start of each thread's turn, before its Wait is cleared.
void begin_busy_turn(const Machine& machine, Thread& thread);

// Counts the new call at which the thread has stopped. Returns whether it has parked the thread.
bool delay_busy_call(Machine& machine, Thread& thread);

// Counts the readings with which the thread has exhausted its clock. Returns their cost.
int64_t charge_clock_readings(Machine& machine, Thread& thread);

// Such a thread's clock gets no lag (vdso.h), because more readings would need a longer delay.
bool is_charged_for_work(const Machine& machine, const Thread& thread);

// Returns whether a signal ends such a thread's delay, as it would interrupt a computation. Go
// needs that to preempt the thread, and to print its stack at a timeout.
bool has_interrupted_busy_delay(const Machine& machine, const Thread& thread);

// Call it once all threads are parked.
void end_busy_step(Machine& machine);

}  // namespace ordain::runner
