// Limits a worker's CPU time for one number.
//
// At the limit, the worker exits before its next step. A handler's call is left to the watchdog.
// Other code, such as a property, gets a quarter of the limit, and then SIGPROF ends the worker.
#pragma once

#include <atomic>

#include "sim/base/step_hook.h"
#include "sim/explore/campaign/worker_pool.h"

namespace ordain {

// A worker writes this to shared memory. Only the atomic members may be read while it lives.
struct alignas(64) WorkerPulse {
  std::atomic<uint64_t> steps{0};
  RunPosition position{};
  std::atomic<bool> must_leave{false};  // the campaign sets this, and waits while `is_leaving`
  std::atomic<bool> is_leaving{false};
  bool left_at_limit = false;
  bool has_unchecked_history = false;  // see DeferredCheck::published
};

// These two are called in a worker. The second does not return if the limit has passed.
void start_worker_alarm(Duration limit, WorkerPulse& pulse);
void stop_worker_alarm();
// Ends a worker whose state is intact, after saving its line counters.
[[noreturn]] void leave_worker(WorkerPulse& pulse, int status);

WorkResult slow_work(Duration limit, const WorkerPulse& pulse);
WorkResult stuck_work(Duration limit);

}  // namespace ordain
