// The properties that are switched off once a server is Byzantine, because they need its facts.
#pragma once

#include "sim/fault/struck_fault.h"
#include "sim/run/run_spec.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// Names them in the spec. A group that loses one is undecided, unless something else is checked: a
// story's expectation, a liveness property, or a safety property that receives input.
void declare_trusting_properties(const Scenario& scenario, const Registry& registry, RunSpec& spec);

// Returns the selected ones that a run with these faults has switched off, in any group.
std::vector<std::string> switched_off_properties(const Scenario& scenario, const Registry& registry,
                                                 const std::vector<StruckFault>& struck);
// Returns those that some run of the scenario may switch off.
std::vector<std::string> switched_off_properties(const Scenario& scenario,
                                                 const Registry& registry);

}  // namespace ordain
