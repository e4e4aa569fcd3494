// Looks after a thread that runs for long without a stop, and enforces the limits of a step.
//
// Real time decides only when the runner looks, and never what a program within its limits sees.
#pragma once

#include <optional>

#include "tools/programs/runner/machine.h"
#include "tools/programs/runner/time/spins.h"

namespace ordain::runner {

// Returns the bytes that the process really uses.
size_t memory_of(const Process& process);

// Cancels the CPU debt if the program has a result, which is a message or a sync, and all its
// threads then wait of their own accord. Neither suffices: a loop may sleep, and other threads may
// send beside it. Call it after each step.
void note_progress(Machine& machine, const ProgramOutput& output);

class Watchdog {
 public:
  explicit Watchdog(Machine& machine) : machine_(machine) {}

  // Starts to measure how long the thread runs without a stop.
  void restart(const Thread& thread);
  // Returns the wait status of the running thread's next stop. Returns nothing if the thread has
  // been parked instead, or if it or the program has ended.
  std::optional<int> await_stop(Thread& thread);

  // Continues a thread that was parked in a spin loop. Returns whether it still spins.
  bool still_spins(Thread& thread);

  size_t check_memory();  // returns the bytes in use
  int64_t check_cpu();    // returns the CPU time since the last check
  void check_output();
  // Ends the program because it does not wait. `activity` says what it has done instead.
  void end_as_busy(ProgramLimit limit, const std::string& activity);

 private:
  enum class Finding : uint8_t { none, blocked, busy };
  Finding examine(Thread& thread);
  bool relieve_output(const Thread& thread);
  void end_as_flooding(ProgramLimit limit);
  bool park_if_blocked(Thread& thread);
  bool park_if_spinning(Thread& thread, SpinSearch search);

  // The call in which the thread sleeps. Its registers may not show that once it is interrupted.
  struct BlockedCall {
    long number = 0;
    uint64_t file = 0, return_address = 0;
  };

  Machine& machine_;
  BlockedCall blocked_;
  size_t most_memory_ = 0;
  bool was_interrupted_ = false;  // in this step
  // Since the thread's last stop:
  int64_t cpu_since_stop_ = 0, next_spin_search_ = 0, asleep_ = 0;
  bool has_sample_ = false;
};

}  // namespace ordain::runner
