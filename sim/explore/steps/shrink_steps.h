// Shrinks a failing run by its steps instead of its scenario. The run is recorded (recording.h),
// steps are removed and rearranged (minimiser.h), also on smaller clusters and with lower settings,
// and the rest is written as an ordinary scenario whose overrides put each step at its moment
// (timetable.h).
//
// That delays messages at will, and the timers of nodes that the scenario can pause or slow. A
// protocol that depends on timing keeps its delays bounded instead (synchrony.h). The method is
// sound only for a property that does not measure time.
#pragma once

#include <functional>
#include <optional>

#include "sim/scenario/scenario.h"

namespace ordain::stepwise {

struct StepTask {
  std::function<bool(const Violation&)> is_wanted;
  bool is_goal = false;        // the property is a liveness property
  uint64_t budget = 0;         // steps to replay
  std::function<bool()> stop;  // asked between replays
  // Whether the original allows the settings of this scenario, which has fewer nodes.
  std::function<bool(const Value& tree)> allows;
  // For costly replays: their greatest number. Steps are then only removed.
  std::optional<uint64_t> replays{};
  Duration grace{};  // of the replays; the caller checks the result with the scenario's
};

struct StepResult {
  std::optional<Value> scenario;  // none: the method does not apply, or does not reproduce the run
  uint64_t work = 0;              // steps replayed
  uint64_t replays = 0;
  bool in_budget = false;  // the removal of steps came to its end
  bool minimal = false;    // no single step can be removed, and no idle group is left
};

// Whether the scenario's protocols and the property declare nothing that rules the method out.
bool may_shrink_steps(const Scenario& scenario, const Registry& registry,
                      const std::string& property);

// `failing` is `original`, or a scenario that was shrunk from it, without a swarm. The rules of
// `original` decide what links may do. The caller must confirm the result by running it.
StepResult shrink_steps(const Scenario& original, const Scenario& failing, const Registry& registry,
                        const StepTask& task);

// Counts the steps of the scenario's run: deliveries, timers, writes that take time,
// crashes, restarts, wipes and clock changes. For a missed goal it counts those before healing.
uint64_t count_steps(const Scenario& scenario, const Registry& registry, bool is_goal);

}  // namespace ordain::stepwise
