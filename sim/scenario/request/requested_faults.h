// Applies --faults or --nemesis to a C++ protocol's scenario, through the default swarm.
#pragma once

#include "sim/scenario/faults/named_faults.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// Throws InputError if the selection names a kind, and the scenario runs programs.
void refuse_faults_of_programs(const Value& tree, const FaultSelection& selection,
                               const Registry& registry);

// The tree must be in its standard form. An empty selection leaves it unchanged.
void select_swarm_faults(Value& tree, const FaultSelection& selection);

// Removes the default swarm's Byzantine servers, unless they are selected. A scenario without any
// must keep its tree, because saved seed tokens have hashed it.
void drop_unselected_liars(Scenario& scenario, const FaultSelection& selection,
                           const Registry& registry);

// Throws InputError if the scenario's swarm would be the same without the fault.
void require_fault_effect(const Scenario& scenario, const SelectedFault& fault,
                          const Registry& registry);

// Sets Scenario::requested. Without a selection, it takes that of the swarm's key "only".
void note_requested_kinds(Scenario& scenario, const FaultSelection& selection);

}  // namespace ordain
