// Resumed campaigns keep the default swarm of the release that began them.
#include <algorithm>
#include <set>
#include <utility>

#include "sim/scenario/swarm/default_swarm.h"
#include "sim/scenario/swarm/story_swarm.h"

namespace ordain {
namespace {

// Returns whether `swarm` has all that an expansion takes from the request.
bool fulfils(const Value& swarm, const Value& request) {
  for (size_t i = 0; i < request.keys.size(); ++i) {
    const std::string& key = request.keys[i].name;
    if (key == "base" || key == "without" || key == "stops") continue;
    if (swarm.find(key) == nullptr) return false;
    Value found = *swarm.find(key);
    if (key == "faults" && found.is(Value::Kind::array))
      found.items.resize(request.items[i].items.size());
    const bool same = key == "config"
                          ? fulfils(found, request.items[i])
                          : write_value_inline(found) == write_value_inline(request.items[i]);
    if (!same) return false;
  }
  return true;
}

// Returns whether `swarm` has a range or a rule that `other` lacks.
bool has_more_faults(const Value& swarm, const Value& other) {
  for (const Key& key : swarm.keys) {
    if (other.find(key.name) == nullptr) return true;
  }
  const Value* rules = swarm.find("faults");
  if (rules == nullptr) return false;
  std::set<std::string> known;
  for (const Value& rule : other.find("faults")->items) known.insert(write_value_inline(rule));
  return std::any_of(rules->items.begin(), rules->items.end(),
                     [&](const Value& rule) { return !known.contains(write_value_inline(rule)); });
}

// Copies a member, or a member of a member, unless the tree has its own.
void copy_saved(const Value& saved, const std::string& pointer, Value& tree) {
  const Value* value = saved.at_pointer(pointer);
  if (value == nullptr || tree.at_pointer(pointer) != nullptr) return;
  const std::vector<std::string> steps = pointer_steps(pointer);
  Value* parent = steps.size() == 1 ? &tree : tree.find(steps.front());
  if (parent == nullptr) parent = &tree.set(steps.front(), Value::object());
  parent->set(steps.back(), *value);
}

}  // namespace

std::optional<Value> with_saved_expansion(const Scenario& scenario, const Value& saved) {
  const Value* swarm = saved.find("swarm");
  if (!scenario.unexpanded || swarm == nullptr) return std::nullopt;
  Value tree = *scenario.unexpanded;
  if (!fulfils(*swarm, *tree.find("swarm"))) return std::nullopt;
  if (swarm->find("only") != nullptr && tree.at_pointer("/swarm/only") == nullptr)
    return std::nullopt;
  if (tree.at_pointer("/swarm/without") != nullptr &&
      has_more_faults(*swarm, *scenario.tree.find("swarm"))) {
    return std::nullopt;
  }
  tree.set("swarm", *swarm);
  const Value* clients = scenario.tree.find("clients");
  if (clients != nullptr && (saved.find("clients") != nullptr || tree.find("groups") == nullptr)) {
    if (tree.find("clients") == nullptr && clients->find("count") != nullptr)
      tree.set("clients", Value::object().with("count", *clients->find("count")));
    for (const Key& key : clients->keys)
      copy_saved(saved, "/clients" + pointer_step(key.name), tree);
  }
  for (const char* pointer : {"/max_down", "/liveness", "/network/fifo", "/disk/budget"})
    copy_saved(saved, pointer, tree);
  for (const char* scaled : {"/duration", "/disk/stall_for"}) {
    if (scenario.tree.at_pointer(scaled) != nullptr || has_default_limit(scenario.tree, scaled))
      copy_saved(saved, scaled, tree);
  }
  return tree;
}

}  // namespace ordain
