// Scenarios with the same nodes in which less has to happen before the failure: one of the
// protocol's shrinkable settings is lower, clients issue fewer operations, or a job has less input.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain::stepwise {

struct SmallerSetting {
  Value tree;
  std::string pointer;     // of what has changed
  bool less_work = false;  // as in ShrinkableSetting; any other change must save a step
};

// Returns variants of `quiet`, for each setting the smallest first. If `quiet` checks liveness,
// only settings that mean less work change.
std::vector<SmallerSetting> smaller_settings(const Scenario& quiet, const Registry& registry);

// Returns `tree` with what `earlier` has at the pointer, which may be nothing.
Value with_setting_of(const Value& earlier, Value tree, const std::string& pointer);

}  // namespace ordain::stepwise
