// `"swarm": "default"`, or `"swarm": {"base": "default", ...}`: the swarm that follows from what
// the scenario's protocols tolerate (tolerance.h).
//
// The loader replaces the request with its expansion in the scenario's tree. Everything that is
// saved from the tree therefore stands alone, even if a later release changes the default.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/request/setting.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// Returns whether the tree's "swarm" is a name or has a "base", and so needs to be expanded.
bool names_a_swarm(const Value& tree);

struct DefaultSwarm {
  Value tree;
  std::shared_ptr<const detail::SwarmVariants> variants;  // null: it has none
};

// Returns the tree with its swarm expanded, and with the other settings that the swarm needs unless
// the tree has them. Throws InputError. The arguments are those of read_scenario(), which must have
// applied `settings` already.
DefaultSwarm with_default_swarm(Value tree, const std::string& source, const Registry& registry,
                                const SettingList& settings, InputSource* files);

// Returns the scenario's tree, with the workload and the cluster's size as its author wrote them.
Value without_default_ranges(const Scenario& scenario);

// Returns the names that "without" accepts.
std::vector<std::string> default_swarm_kinds();

// Returns the values of "stops", which names the action that stops a node.
inline std::vector<std::string> default_swarm_stops() { return {"crash", "kill", "both"}; }

}  // namespace ordain
