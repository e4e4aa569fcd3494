// Edits the bounds that a scenario of programs states (sim/run/run_bound.h).
#pragma once

#include "sim/run/run_bound.h"
#include "sim/scenario/scenario.h"

namespace ordain {

inline bool has_bounds(const Scenario& scenario) {
  return scenario.nodes.subject() != TestSubject::protocol &&
         scenario.tree.at_pointer("/config/bounds") != nullptr;
}

// The next two require has_bounds(). This one also removes what may name a bound.
inline Value without_bounds(Value tree) {
  const auto names_bound = [](const Value& name) {
    return name.text == kProgressProperty || name.text == kLimitsProperty;
  };
  if (Value* selected = tree.find("properties")) std::erase_if(selected->items, names_bound);
  if (tree.at_pointer("/expect/violates") != nullptr) tree.erase("expect");
  tree.find("config")->erase("bounds");
  return tree;
}

// Keeps the bounds that hold for the beginning of a run if they hold for the whole of it.
inline Value with_bounds_of_prefix(Value tree) {
  Value& bounds = *tree.find("config")->find("bounds");
  bounds.erase("progress");
  if (Value* limits = bounds.find("limits")) {
    for (const char* key : {"messages_per_operation", "stable_latency"}) limits->erase(key);
  }
  return tree;
}

}  // namespace ordain
