// Dissolves a lock convoy among the threads of a lone command (Blasgen et al., "The convoy
// phenomenon", 1979).
//
// While one thread waits for a lock, each release makes a futex call, which is cheap on Linux but a
// stop here. CPython 3.11 reads the clock before it takes a lock, so that state sustains itself:
//
// 1. A naps for having read the clock, and B's wait for the interpreter expires.
// 2. A takes the lock and hands the interpreter over. B then waits for the lock.
// 3. A releases the lock, which wakes B, and takes it again many times before B runs.
// 4. B gets the lock. A fails to, hands the interpreter over, and waits for the lock as B did.
//
// Once a convoy is evident, a thread that has woken another gives way while the others nap for the
// clock or give way too. In step 4, A is then no waiter yet, and B's releases make no calls.
#pragma once

#include "tools/programs/runner/call.h"

namespace ordain::runner {

// Returns whether a convoy has become evident since all threads were last idle.
bool has_lock_convoy(const Machine& machine);

// Call it after answering a futex call that has woken `count` threads. Returns whether it has
// parked the caller.
bool gives_way_after_wake(Call& call, long count);

// Call it once the thread is parked for having exhausted its clock.
void note_clock_nap(Machine& machine, const Thread& thread);

}  // namespace ordain::runner
