// Runs one step of a program: one thread at a time, until all of them wait.
//
// With a seed, the next thread is a random ready one. One traced call in 8 then preempts its
// thread, and one in 32 delays it for up to 3 ms, so that the handling of two inputs can overlap.
#pragma once

#include <poll.h>

#include <optional>
#include <vector>

#include "tools/programs/runner/code/stalls.h"
#include "tools/programs/runner/machine.h"
#include "tools/programs/runner/supervision/watchdog.h"

namespace ordain::runner {

class Scheduler {
 public:
  // With the seed 0, threads take turns. They run on the processor `cpu`.
  Scheduler(Machine& machine, Stalls& stalls, uint64_t seed, int cpu);

  void run_until_idle();

 private:
  bool poll_files();
  bool is_ready(const Thread& thread);
  Thread* choose();
  void run(Thread& thread);
  bool parks_in_call(Thread& thread);
  bool run_to_next_call(Thread& thread);
  bool preempts(Thread& thread, size_t calls_in_turn);
  void count_stop();
  void forget_the_dead();

  Machine& machine_;
  Stalls& stalls_;
  Watchdog watchdog_;
  std::optional<SplitMix> order_;
  int cpu_;
  size_t stops_ = 0;
  bool files_may_differ_ = true;
  std::vector<Thread*> ready_;
  std::vector<pollfd> polled_;
};

}  // namespace ordain::runner
