// What the stories of programs need beyond actions.h.
#pragma once

#include "sim/scenario/actions.h"

namespace ordain {

// The argument of an action that a lab's driver carries out: the entry's own keys, as written.
struct DriverRequest {
  Value fields;
  ActionReturns returns = ActionReturns::nothing;
};

// Reads the key "actions" of a driver's declaration.
ActionList read_driver_actions(const At& at, Reading& reading);
// Returns the valid actions that this declaration of a driver has. It may be null.
ActionList driver_actions(const Value* driver);

// Returns the actions of the plan's driver, if it has any. Otherwise it returns all_actions(), in
// which the plan's workload decides the meaning of a name that several workloads have.
ActionList actions_of(const Protocol& protocol, const ClusterPlan& plan);

// Returns whether the scenario's "events" has one of the protocol's actions.
bool has_request(const Value& tree, const Protocol& protocol);

// Returns all_actions() for a manual. Each of a program's workloads has its own entries, whose
// descriptions name it.
ActionList listed_actions(const Protocol& protocol);

// Makes the entry's "expect" a list in order, or an object of such lists. In ActionResult::named, a
// list is its name without a value, followed by its elements without names. A result that is itself
// a list has only the elements. Requires the reader that ActionSpec::read was given.
void expect_ordered_lists(ActionReader& in);

}  // namespace ordain
