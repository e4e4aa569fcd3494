// Passes the faults that are typed during a live run to the injector of the shadow world.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "sim/world/world.h"

namespace ordain::live {

class Striker {
 public:
  explicit Striker(World& world) : world_(world) {}  // the director's

  // Injects the fault at the world's time, whatever its trigger and max_down say. Its events are in
  // the world's trace, so the result is empty. Throws InputError if live mode lacks the fault.
  std::vector<TraceEvent> strike(const FaultRule& fault, Time now);
  bool exceeded_max_down() const { return exceeded_max_down_; }  // of the last fault

  Network links() const { return world_.network(); }

 private:
  World& world_;
  std::set<uint32_t> rules_;  // the id of each typed fault
  bool exceeded_max_down_ = false;
};

}  // namespace ordain::live
