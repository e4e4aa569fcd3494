// The factors by which the default swarm multiplies its times, chosen from a protocol's measured
// timing (timing_probe.h). The swarm's tables suit timeouts of about 200 ms.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain::default_swarm {

struct TimeScale {
  static constexpr int64_t kUsual = 1000;
  int64_t permille = kUsual;

  Duration of(Duration time) const;  // at most kMaxDuration
  Value of(Value tree) const;        // scales every duration in the tree
  friend auto operator<=>(const TimeScale&, const TimeScale&) = default;
};

struct TimeScales {
  TimeScale main{};                 // of the timeouts on which progress depends
  std::vector<TimeScale> others{};  // of much faster or slower timers, each for some of the runs
  // Of the message delays and disk latencies that end at healing, and of those that outlast it.
  TimeScale delays{}, lasting_delays{};
  std::optional<Duration> delay_bound{};  // of a synchronous protocol
  TimeScale recovery{};                   // of the liveness bound
  Duration longest_wait{};
  std::optional<Duration> declared_bound{};  // Tolerance::liveness_bound
};

// Returns the usual scale for programs, and for a scenario that describes one particular run.
// `written` is the scenario's tree as its author wrote it.
TimeScales measure_time_scales(const Scenario& scenario, const Value& written,
                               const Registry& registry);

// Returns the duration and the times of liveness and clients at one of the scales, by JSON pointer.
// It leaves out what the scenario sets itself.
Value scaled_settings(const Scenario& scenario, const Registry& registry, const TimeScales& scales,
                      TimeScale scale);

// Returns whether any group's protocol does so in its configuration.
bool assumes_synchrony(const Scenario& scenario, const Registry& registry);

// Returns the longest delay of a message that is not late.
Duration longest_usual_delay(const Distribution& delay);

}  // namespace ordain::default_swarm
