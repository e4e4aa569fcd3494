// Lets a liveness goal verify that nodes which report work in progress are really working.
#pragma once

#include <cstdint>
#include <map>

#include "sim/base/time.h"

namespace ordain {

// The times of the latest pending events.
struct PendingWork {
  Time now;
  Time transfers;                    // messages and disk writes
  std::map<uint8_t, Time> timers{};  // by name
};

// A second base class of such a property.
class WorkWatcher {
 public:
  static constexpr Duration kInterval = seconds(1);

  virtual ~WorkWatcher() = default;
  // Called after the first step of each interval in the liveness phase.
  virtual void watch(const PendingWork& work) = 0;
};

}  // namespace ordain
