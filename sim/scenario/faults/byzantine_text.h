// The spelling of the fault `byzantine`, and where a scenario may have it.
#pragma once

#include "sim/scenario/action_text.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// Returns the action's field of a SpelledAction.
Field byzantine_field();
Value write_byzantine(const faults::Byzantine& fault, const WriteContext& context);

// Returns whether the word is a value of "count", such as 2 or f+1.
bool is_byzantine_count(const std::string& word);
// Returns a rule that makes so many servers faulty from the start.
Value byzantine_rule(const std::string& count, const std::string& target = "any");

// Returns the place of the first such fault, or "".
std::string find_byzantine_fault(const Value& scenario);
// Throws InputError if the scenario has the fault. It ignores a rule like the default swarm's,
// which gives only some runs up to f faulty servers.
void refuse_byzantine(const Scenario& scenario, const std::string& what);

}  // namespace ordain
