// Says whether a run has exceeded one of its limits, and which.
#pragma once

#include <algorithm>
#include <new>
#include <optional>

#include "sim/run/run_spec.h"
#include "sim/world/world.h"

namespace ordain {

// Faults and messages are counted only at every step with a multiple of this number.
inline constexpr uint64_t kStepsPerFullCheck = 1024;

// Returns the spec's limits, with the default for messages filled in.
RunLimits effective_limits(const RunSpec& spec, uint64_t nodes);

// A step may leave no event in the trace, as when a fault finds no target.
inline bool is_at_event_limit(const RunLimits& limits, const World& world, uint64_t steps) {
  return std::max(steps, world.trace().count()) >= limits.events;
}

// If this cheap test is false, exceeded_limit() finds nothing.
inline bool may_exceed_limit(const RunLimits& limits, const World& world, uint64_t steps) {
  return is_at_event_limit(limits, world, steps) || world.most_waiting() > limits.waiting ||
         steps % kStepsPerFullCheck == 0;
}

std::optional<Undecided> exceeded_limit(const RunLimits& limits, const World& world,
                                        uint64_t steps);

// A run has a livelock if it takes more steps at one instant, without an operation's event or a
// fact of progress. All messages in flight may arrive at once, so their limit raises the number.
inline uint64_t most_idle_steps(const RunLimits& limits) {
  constexpr uint64_t kLeastIdleSteps = 1'000'000;
  return std::max(kLeastIdleSteps, limits.messages);
}
Undecided livelock_storm(const RunLimits& limits, const World& world);

Undecided exceeded_memory(const std::bad_alloc& error);

}  // namespace ordain
