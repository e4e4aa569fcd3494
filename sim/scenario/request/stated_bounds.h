// Edits the bounds that a scenario of programs states (sim/run/run_bound.h).
#pragma once

#include "sim/run/run_bound.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// A scenario with bounds has one group, which may have a name.
inline std::string bounds_pointer(const Value& tree) {
  const Value* groups = tree.find("groups");
  return (groups != nullptr ? "/groups/" + groups->keys.front().name : "") + "/config/bounds";
}

inline bool has_bounds(const Scenario& scenario) {
  return scenario.nodes.subject() != TestSubject::protocol &&
         scenario.tree.at_pointer(bounds_pointer(scenario.tree)) != nullptr;
}

// Requires has_bounds(). Also removes the keys that may name a bound.
inline Value without_bounds(Value tree) {
  const auto names_bound = [](const Value& name) {
    return name.text == kProgressProperty || name.text == kLimitsProperty;
  };
  if (Value* selected = tree.find("properties")) std::erase_if(selected->items, names_bound);
  if (tree.at_pointer("/expect/violates") != nullptr) tree.erase("expect");
  Value* groups = tree.find("groups");
  (groups != nullptr ? groups->items.front() : tree).find("config")->erase("bounds");
  return tree;
}

}  // namespace ordain
