#include "sim/explore/campaign/worker_watch.h"

#include <algorithm>
#include <utility>

#include "sim/base/text.h"
#include "sim/platform/platform.h"

namespace ordain {

WorkResult out_of_memory(const WorkerLimits& limits) {
  return {WorkResult::End::exhausted,
          "more than " + std::to_string(limits.memory >> 20) + " MB of memory"};
}

std::optional<WorkResult> WorkerWatch::look(pid_t worker, uint32_t number,
                                            const WorkerLimits& limits) {
  const auto now = std::chrono::steady_clock::now();
  const Duration passed = nanoseconds(std::chrono::nanoseconds(now - last_look_).count());
  if (passed < milliseconds(kPatience / 2)) return std::nullopt;
  last_look_ = now;
  const platform::ProcessUsage usage =
      platform::process_usage(worker).value_or(platform::ProcessUsage{});
  if (usage.resident_bytes > limits.memory) return out_of_memory(limits);
  if (std::exchange(number_, number) != number) asleep_ = {};
  // Where much more has passed the campaign itself was away, and has seen nothing of that time.
  if (usage.asleep) asleep_ += std::min(passed, milliseconds(2 * kPatience));
  if (asleep_ / 10 < limits.time) return std::nullopt;
  return WorkResult{WorkResult::End::hung,
                    "blocked for " + format_duration(limits.time * 10) + " without finishing"};
}

}  // namespace ordain
