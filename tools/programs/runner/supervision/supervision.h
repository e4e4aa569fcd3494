// Prepares the calling thread to take turns with a program.
#pragma once

#include <cstdint>

#include "tools/programs/runner/limits.h"

namespace ordain::runner {

// Real time. The period must drift against the kernel's tick: `ulimit -t` charges a whole tick to
// the running process, so a runner that woke at each tick would pay for the program's work.
inline constexpr int64_t kLookEvery = 4'146 * kMillisecond / 1'000;

// While one exists, a timer signal interrupts the calling thread's waitpid() every kLookEvery.
//
// It also binds the thread to its processor, because a turn on the same processor is several times
// cheaper. Binding costs as much as a short step, so it lasts until restore_affinity() is called.
// A forked process is not bound.
class Supervision {
 public:
  Supervision();
  Supervision(const Supervision&) = delete;
  Supervision& operator=(const Supervision&) = delete;
  ~Supervision();

  int cpu() const { return cpu_; }  // negative if the thread is not bound

 private:
  int cpu_;
};

// Gives the calling thread back the processors that it had before it was bound.
void restore_affinity();

}  // namespace ordain::runner
