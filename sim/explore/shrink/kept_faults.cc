#include "sim/explore/shrink/kept_faults.h"

#include <algorithm>
#include <set>

#include "sim/explore/shrink/tree.h"
#include "sim/world/driver_node.h"

namespace ordain::shrinking {

Scenario with_kept_faults_listed(Scenario scenario) {
  Value& tree = scenario.tree;
  if (!driver_node(scenario.nodes).valid() || tree.find("keep_faults") != nullptr) return scenario;
  Value ids = Value::array();
  for (const Value& fault : faults_of(tree))
    ids.items.push_back(count_value(number_at(fault, "/id", ids.items.size())));
  tree.set("keep_faults", std::move(ids));
  return scenario;
}

KeptFaults kept_faults_of(const Value& tree) {
  const Value* listed = tree.find("keep_faults");
  if (listed == nullptr) return {};
  std::set<uint64_t> ids;
  for (const Value& id : listed->items) ids.insert(number_at(id, "", 0));
  KeptFaults out;
  const std::vector<Value>& faults = faults_of(tree);
  for (size_t i = 0; i < faults.size(); ++i) {
    const uint64_t id = number_at(faults[i], "/id", i);
    if (ids.contains(id)) out.emplace(id, faults[i]).first->second.set("id", count_value(id));
  }
  return out;
}

bool has_kept_faults(const Value& tree, const KeptFaults& required) {
  const KeptFaults found = kept_faults_of(tree);
  return std::equal(found.begin(), found.end(), required.begin(), required.end(),
                    [](const auto& a, const auto& b) {
                      return write_value_inline(a.second) == write_value_inline(b.second);
                    });
}

}  // namespace ordain::shrinking
