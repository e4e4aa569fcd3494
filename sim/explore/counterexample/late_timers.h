// Watches a run for timers that its overrides make overdue, as the shrinker's overrides do.
#pragma once

#include <map>
#include <set>
#include <utility>

#include "sim/run/run_spec.h"
#include "sim/world/world.h"

namespace ordain {

// The shrinker gives each step a moment of its own, so even a punctual timer may be this late.
inline constexpr Duration kNegligibleDelay = microseconds(2);

class LateTimers {
 public:
  explicit LateTimers(const RunSpec& spec);

  // Call it after each step, with only that step's events in the trace. Returns by how much the
  // timer that has fired was overdue, or 0.
  Duration take_step(const World& world);
  // The nodes that have had an overdue timer, whether it has fired or not.
  const std::set<NodeId>& nodes() const { return overdue_; }

 private:
  using TimerId = std::pair<NodeId, uint64_t>;  // with TimerSlot::nth

  std::map<NodeId, std::map<uint64_t, Duration>> delays_;
  std::map<TimerId, TimerSlot> armed_;  // with the deadline that the node asked for
  std::set<NodeId> overdue_;
};

}  // namespace ordain
