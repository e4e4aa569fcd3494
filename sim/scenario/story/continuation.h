// The key "continuation" adds timed entries to any scenario. It is read only once the run has been
// sampled and its cluster is known, so neither depends on it.
#pragma once

#include "sim/scenario/scenario.h"

namespace ordain {

std::shared_ptr<const AnyTable> continuation_table();

inline bool has_continuation(const Value& tree) { return tree.find("continuation") != nullptr; }

// Adds the entries to the story of a sampled scenario, unless it has them. Throws InputError.
void add_continuation(Scenario& sample, const Registry& registry);

// Throws InputError if the scenario has a continuation, which `what` cannot carry out.
void refuse_continuation(const Scenario& scenario, const std::string& what);

}  // namespace ordain
