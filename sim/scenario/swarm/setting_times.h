// The durations of a scenario's effective configuration. A node may compare one with its clock, so
// that no timer reveals the wait.
#pragma once

#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain {

// The default swarm's faults last up to this long at the usual time scale.
inline constexpr Duration kLongestOutlasted = seconds(2);

Duration longest_time_in(const Value* tree);  // 0 for null

// Returns the written and default times of all groups, servers and workloads that are longer than
// `above`, the shortest first. Scenario::long_settings has those above kLongestOutlasted.
std::vector<SettingTime> setting_times(const Scenario& scenario, const Registry& registry,
                                       Duration above);

// A setting that is a positive duration, or a range of durations.
struct DurationSetting {
  std::string pointer;
  Duration low, high;
  bool is_range = false;
  bool is_time_scale = true;
};
std::vector<DurationSetting> duration_settings(const Scenario& scenario, const Registry& registry);

// Returns the first of the long settings that no fault of the scenario can outlast, or null.
const SettingTime* setting_beyond_faults(const Scenario& scenario);

}  // namespace ordain
