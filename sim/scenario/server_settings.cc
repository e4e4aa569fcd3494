#include "sim/scenario/server_settings.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/base/text.h"
#include "sim/scenario/group_reader.h"
#include "sim/scenario/mixed_nodes.h"

namespace ordain {
namespace server_settings {
namespace {

using Tables = std::vector<std::unique_ptr<NodeTable>>;
using Entries = std::vector<size_t>;  // places in "servers", in the order of the file

// Objects are merged key by key; any other value is replaced.
void merge(const Value& from, Value& onto) {
  for (size_t i = 0; i < from.keys.size(); ++i) {
    Value* known = onto.find(from.keys[i].name);
    if (known == nullptr) {
      onto.keys.push_back(from.keys[i]);
      onto.items.push_back(from.items[i]);
    } else if (known->is(Value::Kind::object) && from.items[i].is(Value::Kind::object)) {
      merge(from.items[i], *known);
    } else {
      *known = from.items[i];
    }
  }
}

bool same_shape(const Tables& a, const Tables& b) {
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), [](const auto& x, const auto& y) {
    return x->kind() == y->kind() && x->size() == y->size();
  });
}

// Returns the entries that apply to each server.
std::map<NodeId, Entries> entries_by_server(const At& at, Reading& reading) {
  std::map<NodeId, Entries> out;
  for (size_t i = 0; i < at.value.keys.size(); ++i) {
    const At entry = at.key(i);
    Value name = Value::string(at.value.keys[i].name);
    name.place = at.value.keys[i].place;
    const At key{name, &at, entry.step};
    const size_t before = reading.count();
    std::vector<NodeId> nodes;
    Codec<std::vector<NodeId>>::read(key, nodes, {}, reading);
    std::erase_if(nodes, [&](NodeId node) { return !reading.nodes().is_server(node); });
    if (nodes.empty() && reading.count() == before) {
      reading.problem(key, describe(name) + " names no server",
                      "a server, or a region, group or host with servers");
    }
    if (!entry.value.is(Value::Kind::object)) {
      reading.expected(entry, "an object with settings of the protocol");
      continue;
    }
    for (const NodeId node : nodes) out[node].push_back(i);
  }
  return out;
}

// Reads the configurations of one group.
class GroupSettings {
 public:
  GroupSettings(const At& at, const Value* config, const Protocol& protocol, ScenarioGroup& group,
                Reading& reading)
      : at_(at), config_(config), protocol_(protocol), group_(group), reading_(reading) {}

  // Returns false after a problem.
  bool add(const Entries& entries, const std::vector<uint32_t>& servers) {
    const size_t before = reading_.count();
    Value merged = config_ != nullptr ? *config_ : Value::object();
    for (const size_t entry : entries) {
      check_keys(at_.key(entry));
      merge(at_.value.items[entry], merged);
    }
    if (reading_.count() > before || !protocol_.config) return reading_.count() == before;
    const At last = at_.key(entries.back());
    merged.place = last.value.place;
    ClusterPlan plan = group_.plan;
    read_plan_config({merged, &at_, last.step}, protocol_, plan, reading_);
    if (reading_.count() == before) check_plan(last, plan);
    group_.server_configs.push_back({servers, plan.config});
    return reading_.count() == before;
  }

 private:
  void check_keys(const At& entry) {
    if (!protocol_.config) {
      if (entry.value.keys.empty()) return;
      return reading_.problem(entry, protocol_.name + " has no configuration");
    }
    protocol_.config->check_keys(entry, {}, reading_);
    const std::vector<std::string>& shared = protocol_.cluster_settings;
    for (const Key& key : entry.value.keys) {
      if (std::find(shared.begin(), shared.end(), key.name) == shared.end()) continue;
      reading_.problem(key.place, entry.pointer(),
                       "\"" + key.name + "\" must be the same on all servers of " + protocol_.name,
                       "set it in \"config\"");
    }
  }

  void check_plan(const At& entry, const ClusterPlan& plan) {
    const std::vector<Problem> problems =
        protocol_.check_config ? protocol_.check_config(plan) : std::vector<Problem>();
    for (const Problem& problem : problems) {
      reading_.problem(entry, problem.message, problem.allowed, problem.suggestion);
    }
    if (problems.empty() && !same_shape(protocol_.build(group_.plan), protocol_.build(plan))) {
      reading_.problem(entry, "these settings change which nodes the cluster has",
                       "set them in \"config\"");
    }
  }

  const At& at_;
  const Value* config_;
  const Protocol& protocol_;
  ScenarioGroup& group_;
  Reading& reading_;
};

}  // namespace
}  // namespace server_settings

void read_server_settings(const At& at, const std::vector<const Value*>& configs,
                          const Registry& registry, std::vector<ScenarioGroup>& groups,
                          Reading& reading) {
  using server_settings::Entries;
  if (!at.value.is(Value::Kind::object)) {
    return reading.expected(at, R"(an object such as {"n3": {"heartbeat": "80ms"}})");
  }
  const Groups nodes = reading.nodes();
  std::map<uint16_t, std::map<Entries, std::vector<uint32_t>>> wanted;  // by group
  for (const auto& [node, entries] : server_settings::entries_by_server(at, reading)) {
    const uint16_t group = nodes.of(node);
    wanted[group][entries].push_back(nodes[group].inside(node).value);
  }
  std::set<size_t> wrong;  // entries whose problems have been reported
  const auto is_wrong = [&](size_t entry) { return wrong.count(entry) > 0; };
  for (const auto& [number, variants] : wanted) {
    ScenarioGroup& group = groups[number];
    if (variants.size() > kMaxServerConfigs) {
      reading.problem(at, "too many different configurations in one group",
                      "at most " + std::to_string(kMaxServerConfigs));
      break;
    }
    // A configuration names nodes as its group does.
    reading.set_nodes(Groups({{"", 0, group.plan.servers, group.plan.clients, Group::kEverybody}}));
    server_settings::GroupSettings settings(at, configs[number], *registry.find(group.protocol),
                                            group, reading);
    for (const auto& [entries, servers] : variants) {
      if (std::any_of(entries.begin(), entries.end(), is_wrong)) continue;
      if (!settings.add(entries, servers)) wrong.insert(entries.begin(), entries.end());
    }
  }
  reading.set_nodes(nodes);
}

std::vector<std::unique_ptr<NodeTable>> build_with_server_configs(
    const decltype(Protocol::build)& build, const ClusterPlan& plan,
    const std::vector<ServerConfig>& configs) {
  server_settings::Tables tables = build(plan);
  if (configs.empty()) return tables;
  std::vector<server_settings::Tables> others;
  others.reserve(configs.size());
  std::vector<uint8_t> variant_of(plan.servers, 0);
  ClusterPlan changed = plan;
  for (const ServerConfig& config : configs) {
    changed.config = config.config;
    others.push_back(build(changed));
    for (const uint32_t server : config.servers) {
      variant_of[server] = static_cast<uint8_t>(others.size());
    }
  }
  uint32_t first = 0;
  for (size_t t = 0; t < tables.size() && first < plan.servers; ++t) {
    first += tables[t]->size();
    server_settings::Tables variants;
    variants.reserve(others.size() + 1);
    variants.push_back(std::move(tables[t]));
    for (server_settings::Tables& other : others) variants.push_back(std::move(other[t]));
    tables[t] = std::make_unique<MixedNodes>(std::move(variants), variant_of);
  }
  return tables;
}

}  // namespace ordain
