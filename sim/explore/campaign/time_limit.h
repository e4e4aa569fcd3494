// The deadlines that follow from `--time`. Each is a multiple of the grace period after that time.
#pragma once

#include <algorithm>
#include <chrono>

#include "sim/base/time.h"

namespace ordain {

class TimeLimit {
 public:
  // The kinds of work, with the number of grace periods for which each may continue.
  enum class Work : uint8_t { new_runs = 0, begun_runs = 1, shrinking = 3, any = 5 };

  TimeLimit() = default;  // no limit, as with a time of 0
  explicit TimeLimit(Duration time, Duration spent = {}) : time_(time), spent_(spent) {}

  bool is_set() const { return time_.ns > 0; }
  bool has_ended(Work work) const { return left_for(work).ns <= 0; }

  Duration left_for(Work work) const {
    if (!is_set()) return kForever;
    const Duration grace = std::clamp(time_ / 10, seconds(1), seconds(10));
    const std::chrono::nanoseconds passed = std::chrono::steady_clock::now() - start_;
    return std::min(time_, kForever / 2) + grace * static_cast<int64_t>(work) - spent_ -
           nanoseconds(passed.count());
  }

 private:
  Duration time_{}, spent_{};
  std::chrono::steady_clock::time_point start_ = std::chrono::steady_clock::now();
};

}  // namespace ordain
