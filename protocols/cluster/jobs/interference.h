// What the runner has changed for a lone command, apart from its charge for busy work. None of this
// enters the trace, so it changes no digest. The run's policy reads it at the end.
#pragma once

#include "sim/base/describe.h"
#include "sim/base/time.h"
#include "sim/core/program.h"

namespace ordain::cluster {

inline constexpr const char* kLeaksUnchecked = "leaks_not_checked";  // a probe
inline constexpr const char* kStartedThreads = "started_threads";    // likewise

// Tells the command's node, before it starts the command, that this run is a rerun.
struct ChangeDelays {
  bool are_doubled = false;  // or else shortened
};
BOOST_DESCRIBE_STRUCT(ChangeDelays, (), (are_doubled))

class Interference {
 public:
  void take(const ProgramOutput& output, LocalTime now);
  void reach_time_limit(Duration limit);

  // Returns whether random delays have filled so much of some period that their sum, and not a
  // single one, may have used up a timeout.
  bool has_long_delays() const;
  Duration delay_time() const { return delay_time_; }
  bool skips_leak_check() const { return skips_leak_check_; }
  bool has_own_threads() const { return has_own_threads_; }

 private:
  Duration delay_time_{};
  // By how much the delays exceed all other time, in the period until now where that is most.
  Duration excess_{}, largest_excess_{};
  LocalTime last_step_{};
  bool skips_leak_check_ = false, has_own_threads_ = false;
};

}  // namespace ordain::cluster
