#include "sim/scenario/server_kinds.h"

#include <algorithm>
#include <utility>

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/server_names.h"

namespace ordain {
namespace {

bool are_named(const std::vector<ServerKind>& kinds) {
  return !kinds.empty() && !kinds.front().name.empty();
}

bool has_majority_of_each(const ClusterPlan& plan, const std::vector<NodeId>& healthy) {
  for (const ServerKind& kind : plan.kinds) {
    size_t present = 0;
    for (const NodeId server : kind.nodes) present += is_listed(server, healthy) ? 1 : 0;
    if (2 * present <= kind.nodes.size()) return false;
  }
  return true;
}

void limit_sizes(Protocol& protocol) {
  uint64_t least = 0;
  bool can_grow = false;
  for (const ServerKind& kind : protocol.naming.kinds) {
    least += kind.count.value_or(1);
    can_grow = can_grow || !kind.count;
  }
  if (least > protocol.max_servers || (!can_grow && least < protocol.min_servers)) {
    protocol.registration.mistakes.insert("its kinds, " + kind_counts(protocol) +
                                          ", are not within min_servers and max_servers");
    return;
  }
  protocol.min_servers = std::max(protocol.min_servers, static_cast<uint32_t>(least));
  if (!can_grow) protocol.max_servers = protocol.min_servers;
}

// Returns what is wrong with the tables, or "". Without this check, a surplus server would be taken
// for a client.
std::string mistake_in_tables(const std::vector<std::unique_ptr<NodeTable>>& tables,
                              const ClusterPlan& plan, size_t services) {
  uint64_t nodes = 0;
  std::vector<std::string> made;
  for (const auto& table : tables) {
    nodes += table->size();
    made.push_back(std::to_string(table->size()) + " " + std::string(table->kind()));
  }
  for (size_t i = 0; i < plan.kinds.size() && are_named(plan.kinds); ++i) {
    const ServerKind& kind = plan.kinds[i];
    if (i >= tables.size() || tables[i]->kind() != *kind.type ||
        tables[i]->size() != kind.nodes.size())
      return "its own `build` is in conflict with add_servers(); use only one of them";
  }
  if (nodes == uint64_t{plan.servers} + plan.clients + services) return "";
  if (plan.kinds.empty() && nodes == plan.clients)
    return "it has no servers; call add_servers(), or make_protocol<Server>()";
  return "its `build` makes " + count(nodes, "node") + " (" + join(made, ", ") +
         "), but the scenario has " + count(plan.servers, "server") + " and " +
         count(plan.clients, "client");
}

}  // namespace

std::string mistake_in_kind(const ServerKind& kind, const std::vector<ServerKind>& earlier,
                            bool has_settings_type) {
  const std::string& name = kind.name;
  if (!earlier.empty() && !are_named(earlier)) {
    return "make_protocol<" + std::string(*earlier.front().type) +
           ">() already has all servers; call it without a type, and add each kind";
  }
  if (name.empty() || name[0] < 'a' || name[0] > 'z' ||
      name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_-") != std::string::npos) {
    return "the name " + to_json(name) +
           " must be a lower-case letter, and then lower-case letters, digits, _ and -";
  }
  if (name[0] == 'n' && parse_u64(name.substr(1)))
    return "the name " + to_json(name) + " is that of a server";
  if (std::string problem = problem_with_names({name}, {}); !problem.empty()) return problem;
  if (kind.count == 0U) return "a kind needs at least one server";
  if (!has_settings_type) return "its Config is not that of the settings and of the other kinds";
  for (const ServerKind& other : earlier) {
    if (other.name == name) return "another kind has the name " + to_json(name);
    if (other.type == kind.type) return "the kind " + other.name + " already has this type";
    if (!other.count && !kind.count)
      return "it needs a count, because the kind " + other.name + " gets the rest of the servers";
  }
  return "";
}

void apply_kinds(Protocol& protocol) {
  if (are_named(protocol.naming.kinds)) limit_sizes(protocol);
  if (protocol.naming.kinds.size() > 1) {
    if (!protocol.can_progress) {
      protocol.can_progress = [core = protocol.core](const ClusterPlan& plan, const auto& healthy) {
        return has_majority_of_each(plan, healthy) && (!core || healthy.size() >= core(plan));
      };
    }
    protocol.servers_differ = [](const ClusterPlan&) {
      return "servers of different kinds are not symmetric";
    };
  }
  protocol.build = [build = std::move(protocol.build), name = protocol.name,
                    first_name = protocol.registration.first_name,
                    services = protocol.naming.services.size()](const ClusterPlan& plan) {
    std::vector<std::unique_ptr<NodeTable>> tables = build(plan);
    if (const std::string mistake = mistake_in_tables(tables, plan, services); !mistake.empty())
      throw InputError("the registration of " + name, Problem{"", mistake, "", ""});
    detail::enable_mutants_in(tables, first_name, plan.mutants);
    return tables;
  };
}

std::vector<ServerKind> planned_kinds(const Protocol& protocol, uint32_t servers) {
  std::vector<ServerKind> out = protocol.naming.kinds;
  uint32_t rest = servers, next = 0;
  for (const ServerKind& kind : out) rest -= std::min(rest, kind.count.value_or(0));
  for (ServerKind& kind : out) {
    // The loader reads on after it has refused a size, so these may be too few.
    const uint32_t end = next + std::min(kind.count.value_or(rest), servers - next);
    while (next < end) kind.nodes.emplace_back(next++);
  }
  return out;
}

std::string kind_counts(const Protocol& protocol) {
  std::vector<std::string> out;
  for (const ServerKind& kind : protocol.naming.kinds) {
    if (kind.name.empty()) continue;
    out.push_back((kind.count ? std::to_string(*kind.count) : "at least 1") + " " + kind.name);
  }
  return join(out, " and ");
}

}  // namespace ordain
