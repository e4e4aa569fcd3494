#include "sim/explore/campaign/worker_watch.h"

#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <utility>

#include "sim/base/text.h"

namespace ordain {
namespace {

std::ifstream about(pid_t worker, const char* what) {
  return std::ifstream("/proc/" + std::to_string(worker) + "/" + what);
}

uint64_t resident_bytes(pid_t worker) {
  uint64_t size = 0, resident = 0;
  about(worker, "statm") >> size >> resident;
  return resident * static_cast<uint64_t>(sysconf(_SC_PAGESIZE));
}

// "7 (name) S ...": not if it runs or could (R), or was stopped by a signal (T) or a debugger (t).
bool is_asleep(pid_t worker) {
  std::string line;
  std::getline(about(worker, "stat"), line);
  const std::string state = line.substr(line.rfind(')') + 1, 2);
  return state != " R" && state != " T" && state != " t";
}

}  // namespace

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
  if (resident_bytes(worker) > limits.memory) return out_of_memory(limits);
  if (std::exchange(number_, number) != number) asleep_ = {};
  // Where much more has passed the campaign itself was away, and has seen nothing of that time.
  if (is_asleep(worker)) asleep_ += std::min(passed, milliseconds(2 * kPatience));
  if (asleep_ / 10 < limits.time) return std::nullopt;
  return WorkResult{WorkResult::End::hung,
                    "no end after " + format_duration(limits.time * 10) + " asleep"};
}

}  // namespace ordain
