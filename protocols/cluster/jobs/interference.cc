#include "protocols/cluster/jobs/interference.h"

#include <algorithm>
#include <utility>

namespace ordain::cluster {

// This is Kadane's algorithm for the maximum subarray. A step's delays still lie ahead, so they are
// added twice, and subtracted once when their time has passed.
void Interference::take(const ProgramOutput& output, LocalTime now) {
  excess_ = std::max(excess_ - (now - std::exchange(last_step_, now)), Duration{});
  largest_excess_ = std::max(largest_excess_, excess_);
  excess_ = excess_ + Duration{output.delay_time} * 2;
  delay_time_ = delay_time_ + Duration{output.delay_time};
  skips_leak_check_ = skips_leak_check_ || output.skips_leak_check;
  has_own_threads_ = has_own_threads_ || output.has_own_threads;
}

// A command that is still running has hung, unless the delays have filled much of its whole time.
void Interference::reach_time_limit(Duration limit) {
  if (delay_time_ * 2 < limit) largest_excess_ = {};
}

bool Interference::has_long_delays() const {
  constexpr Duration kTenLongestDelays = milliseconds(30);
  return largest_excess_ >= kTenLongestDelays;
}

}  // namespace ordain::cluster
