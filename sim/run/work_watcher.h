// Lets a liveness goal verify that nodes which report work in progress are really working.
#pragma once

#include "sim/base/time.h"

namespace ordain {

class Monitor;
class World;

// A second base class of such a property.
class WorkWatcher {
 public:
  static constexpr Duration kInterval = seconds(1);

  virtual ~WorkWatcher() = default;
  // Called after the first step of each interval in the liveness phase.
  virtual void watch(const World& world) = 0;
};

// Calls the watchers if an interval has begun since `previous_step`.
void call_work_watchers(const Monitor& monitor, const World& world, Time previous_step);

}  // namespace ordain
