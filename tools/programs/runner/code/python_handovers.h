// Makes CPython's threads hand its global lock over, which they otherwise do only after 5 ms.
//
// A thread that wants the lock waits with a timeout. When that expires, it asks the holder to drop
// the lock at its next check. In a streak, these waits expire at once, so the threads advance from
// check to check for some hundred steps. In each step, the thread that has just taken the lock is
// held, until another has asked for it again. The thread that drops the lock is never held.
//
// The lock lies in the exported `_PyRuntime`, and the locks and timeouts of a script do not.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tools/programs/runner/code/sites.h"
#include "tools/programs/runner/machine.h"

namespace ordain::runner {

class PythonHandovers {
 public:
  explicit PythonHandovers(uint64_t seed) : random_(seed) {}

  void add_file(size_t file, const std::string& path);
  bool has_streak(const Thread& thread) const {
    return is_in_streak() && thread.process == process_;
  }

  // Call it after each call that has returned. Returns whether the thread is to be held.
  bool takes_step(Machine& machine, Thread& thread);
  // Call it while a thread is held.
  void expire_wait(Machine& machine);
  // Call it if only held threads are ready. Returns whether it has parked them.
  bool awaits_napping_thread(Machine& machine, const std::vector<Thread*>& held) const;

 private:
  bool is_in_streak() const { return steps_left_ > 0; }
  bool is_python(const Process& process) const;
  bool is_in_runtime(const Process& process, uint64_t address) const;
  bool awaits_lock(Machine& machine, const Thread& thread) const;
  void maybe_begin_streak(const Thread& thread);

  SplitMix random_;
  std::map<size_t, PythonRuntime> runtimes_;  // by file
  uint64_t streaks_ = 0, steps_left_ = 0;
  int process_ = 0, calls_since_step_ = 0;
  int taker_ = 0;  // the thread that was last woken to take the lock
  int expiries_left_ = 0;
  int64_t stepped_at_ = 0;
};

}  // namespace ordain::runner
