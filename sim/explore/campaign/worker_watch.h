// The limits that a worker cannot keep for itself, seen from outside (proc(5)).
//
// Memory, since what a process may map says little of what it uses. And sleep, which takes no
// processor time. A clock on the wall would not do for that: it goes on while a campaign is
// suspended or has to wait for a processor, and would accuse a run that is not to blame.
#pragma once

#include <sys/types.h>

#include <chrono>
#include <optional>

#include "sim/explore/campaign/worker_pool.h"

namespace ordain {

inline constexpr int kPatience = 50;  // milliseconds between two looks at the workers, at most

WorkResult out_of_memory(const WorkerLimits& limits);

// One for each process.
class WorkerWatch {
 public:
  // How the work on the number ends, if the worker is beyond a limit. Cheap when called often.
  std::optional<WorkResult> look(pid_t worker, uint32_t number, const WorkerLimits& limits);

 private:
  std::chrono::steady_clock::time_point last_look_ = std::chrono::steady_clock::now();
  uint32_t number_ = 0;
  Duration asleep_;  // over that number
};

}  // namespace ordain
