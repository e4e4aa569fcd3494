// Finds the properties that the author of an expectation may not have known.
//
// A violation of a newer property is tolerated beside the expected one. But it would also end the
// run first, so a property of 0.13 or later is withheld from:
//
// - a run under the rules of an earlier engine, or of a campaign that such an engine began;
// - a scenario that expects an older property's violation, or enables a mutant that declares one.
//
// A property is never withheld if "properties", "expect" or an enabled mutant names it.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain {

// Returns the properties that are newer than `expected`, except those named in `list`, which is the
// scenario's "properties" or null.
std::vector<std::string> newer_properties(const std::string& expected,
                                          const std::vector<const Protocol*>& protocols,
                                          const Value* list);

bool is_withheld(const PropertyEntry& property, const Scenario& scenario, const Registry& registry,
                 EngineRules rules);
// Returns whether the scenario's groups lack a property that may be withheld.
bool lacks_recent_property(const Scenario& scenario, const std::string& name,
                           const Registry& registry);
// Removes withheld properties from the scenario's groups.
void withhold_newer_properties(Scenario& scenario, const Registry& registry, EngineRules rules);
// Does the same for real processes. The bundled invariants of 0.13 rely on the simulator, which
// knows each lost disk and reports the facts of every write that survives a crash.
void withhold_from_live_run(Scenario& scenario, const Registry& registry);
// Removes from a swarm's drawn scenario what was withheld from the swarm itself.
void withhold_as_in(const Scenario& swarm, Scenario& drawn, const Registry& registry);

}  // namespace ordain
