// Overrides in a scenario whose swarm has ranges. A seed's settings are sampled without them, so
// an override may name a node that only some runs have.
#pragma once

#include "sim/scenario/scenario.h"
#include "sim/scenario/site_name.h"

namespace ordain {

// Returns whether the tree has overrides that sampling must ignore.
bool samples_before_overrides(const Value& tree);

// Returns whether the scenario has overrides, and old rules under which they affect sampling.
bool overrides_limit_sampling(const Scenario& scenario);

// Removes the overrides whose names these nodes do not know, and returns their keys.
std::vector<Key> remove_absent_overrides(Value& overrides, const SiteNames& names);

// Gives a sample the scenario's overrides. Those that the swarm has sampled take precedence.
void override_sample(Scenario& sample, const Scenario& scenario, const Registry& registry);

// Reports the overrides that are valid in no sample.
void check_sampled_overrides(const Scenario& scenario, const Registry& registry, Reading& reading);

}  // namespace ordain
