// Decodes a scenario's tree. Callers outside this layer use read_scenario() (scenario.h).
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/request/setting.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// Throws InputError with every error of the tree. The tree must be an object to which `settings`
// have been applied; they only give errors their places.
Scenario decode_scenario(Value tree, const std::string& source, const Registry& registry,
                         const SettingList& settings, InputSource* files);

// Throws InputError unless the scenario or one of its draws can trigger all its mutants. `settings`
// only give the error its place.
void require_armed_sample(const Scenario& scenario, const Registry& registry,
                          const SettingList& settings);

}  // namespace ordain
