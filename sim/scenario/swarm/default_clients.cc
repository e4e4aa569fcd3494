#include "sim/scenario/swarm/default_clients.h"

#include <algorithm>

#include "sim/base/quirks/scenarios.h"
#include "sim/scenario/loader.h"
#include "sim/scenario/standard_form.h"
#include "sim/scenario/story/story_reader.h"

namespace ordain::default_swarm {
namespace {

// Independent groups have their own clients. If one has some, the others lack them on purpose.
void add_clients_to_groups(std::vector<Value>& groups, const std::string& protocol,
                           const Value& clients) {
  const auto has_clients = [](const Value& group) { return group.find("clients") != nullptr; };
  if (std::any_of(groups.begin(), groups.end(), has_clients)) return;
  for (Value& group : groups) {
    const Value* own = group.find("protocol");
    if (group.is(Value::Kind::object) && (own == nullptr || own->text == protocol)) {
      group.set("clients", clients);
    }
  }
}

}  // namespace

void add_clients(Value& tree, const Registry& registry) {
  const Value* name = tree.find("protocol");
  const Protocol* protocol = name == nullptr ? nullptr : registry.find(name->text);
  if (protocol == nullptr || protocol->workloads.empty() || tree.find("clients") != nullptr) return;
  if (const Value* events = tree.find("events")) {
    if (!std::all_of(events->items.begin(), events->items.end(), has_fault)) return;
  }
  const Value clients = Value::object().with("count", Value::number(3));
  if (Value* groups = tree.find("groups")) {
    if (groups->keys.empty() || rules_of_tree(tree).has(quirk::groups_without_clients)) return;
    const auto is_played = [&](const RoleEntry& role) {
      return role.played_by(groups->keys[0].name);
    };
    if (std::none_of(protocol->roles.begin(), protocol->roles.end(), is_played)) {
      return add_clients_to_groups(groups->items, protocol->name, clients);
    }
  }
  tree.set("clients", clients);
}

std::vector<NodeId> diskless_clients(const Scenario& scenario, const Cast& cast) {
  std::vector<bool> has_disk;  // by node
  for (const auto& table : cast.tables)
    has_disk.insert(has_disk.end(), table->size(), table->uses_disk());
  std::vector<NodeId> out = scenario.nodes.clients();
  std::erase_if(out, [&](NodeId id) { return id.value < has_disk.size() && has_disk[id.value]; });
  return out;
}

}  // namespace ordain::default_swarm
