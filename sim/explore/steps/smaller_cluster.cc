#include "sim/explore/steps/smaller_cluster.h"

#include <algorithm>
#include <map>

#include "sim/base/strings.h"
#include "sim/explore/shrink/single_group.h"
#include "sim/explore/steps/quiet_scenario.h"

namespace ordain::stepwise {
namespace {

std::vector<NodeId> nodes_except(uint32_t nodes, NodeId one, NodeId other) {
  std::vector<NodeId> out;
  for (NodeId node(0); node.value < nodes; ++node.value) {
    if (node != one && node != other) out.push_back(node);
  }
  return out;
}

bool takes_part(NodeId node, const StepList& steps) {
  return std::any_of(steps.begin() + 1, steps.end(),
                     [&](const Step& step) { return step.node == node || step.from == node; });
}

void add_single_groups(const Scenario& quiet, const Groups& groups, uint32_t nodes,
                       std::vector<SmallerCluster>& out) {
  if (groups[groups.size() - 1].parties > 0) return;
  for (uint16_t group = 0; group < groups.size(); ++group) {
    std::vector<NodeId> kept = nodes_except(nodes, kNoNode, kNoNode);
    std::erase_if(kept, [&](NodeId node) { return groups.of(node) != group; });
    out.push_back({shrinking::group_alone(quiet.tree, groups[group].name, groups), {kept}});
  }
}

void add_fewer_servers(const Scenario& quiet, uint32_t nodes, std::vector<SmallerCluster>& out) {
  constexpr uint32_t kMostPaired = 9;
  const uint32_t servers = quiet.group().plan.servers;
  SmallerCluster two_fewer{quiet.tree, {}}, one_fewer{quiet.tree, {}};
  two_fewer.tree.set("nodes", Value::number(int64_t{servers} - 2));
  one_fewer.tree.set("nodes", Value::number(int64_t{servers} - 1));
  for (uint32_t i = servers; i-- > 0 && servers > 2;) {
    one_fewer.kept.push_back(nodes_except(nodes, NodeId(i), kNoNode));
    for (uint32_t j = i; j-- > 0 && servers > 3 && servers <= kMostPaired;) {
      two_fewer.kept.push_back(nodes_except(nodes, NodeId(i), NodeId(j)));
    }
  }
  if (!two_fewer.kept.empty()) out.push_back(std::move(two_fewer));
  if (!one_fewer.kept.empty()) out.push_back(std::move(one_fewer));
}

// A client's number often decides which server it asks first, so several orders are tried.
void add_fewer_clients(const Scenario& quiet, uint32_t nodes, const StepList& steps,
                       std::vector<SmallerCluster>& out) {
  constexpr size_t kMostOrders = 24;
  constexpr uint32_t kMostIdle = 3;
  const uint32_t first = quiet.group().plan.servers, clients = quiet.group().plan.clients;
  if (quiet.tree.find("clients") == nullptr || quiet.group().plan.story_clients > 0) return;
  std::vector<NodeId> all = nodes_except(nodes, kNoNode, kNoNode);
  const auto is_active = [&](NodeId client) {  // a punctual timer fires even in an idle client
    return std::any_of(steps.begin(), steps.end(), [&](const Step& step) {
      return step.kind != Step::Kind::timer && (step.node == client || step.from == client);
    });
  };
  const auto begin = all.begin() + first;
  const auto active =
      static_cast<uint32_t>(std::stable_partition(begin, begin + clients, is_active) - begin);
  for (uint32_t count = active; count < std::min(clients, active + kMostIdle + 1); ++count) {
    SmallerCluster& smaller = out.emplace_back(SmallerCluster{quiet.tree, {}});
    smaller.tree.find("clients")->set("count", Value::number(int64_t{count}));
    if (count == 0) smaller.tree.erase("clients");
    std::vector<NodeId> kept = all;
    kept.erase(kept.begin() + first + count, kept.begin() + first + clients);
    while (smaller.kept.size() < kMostOrders && (smaller.kept.empty() || kept != smaller.kept[0])) {
      smaller.kept.push_back(kept);
      std::next_permutation(kept.begin() + first, kept.begin() + first + count);
    }
  }
}

// The Byzantine servers' new numbers depend on who stays, so the clusters are split by these.
std::vector<SmallerCluster> with_byzantine_renamed(const std::vector<SmallerCluster>& clusters,
                                                   const Scenario& quiet) {
  std::vector<SmallerCluster> out;
  for (const SmallerCluster& cluster : clusters) {
    std::map<std::vector<NodeId>, std::vector<std::vector<NodeId>>> by_faulty;
    for (const std::vector<NodeId>& kept : cluster.kept) {
      std::vector<NodeId> faulty;
      for (NodeId node(0); node.value < kept.size(); ++node.value) {
        if (is_listed(kept[node.value], byzantine_servers(quiet))) faulty.push_back(node);
      }
      by_faulty[faulty].push_back(kept);
    }
    for (const auto& [faulty, kept] : by_faulty)
      set_byzantine_servers(out.emplace_back(SmallerCluster{cluster.tree, kept}).tree, faulty,
                            quiet);
  }
  return out;
}

// A cluster that tolerates one Byzantine server less usually has three servers less.
void add_three_fewer(const Scenario& quiet, uint32_t nodes, std::vector<SmallerCluster>& out) {
  constexpr uint32_t kMostServers = 10;
  const uint32_t servers = quiet.group().plan.servers;
  if (servers < 7 || servers > kMostServers) return;
  SmallerCluster& smaller = out.emplace_back(SmallerCluster{quiet.tree, {}});
  smaller.tree.set("nodes", Value::number(int64_t{servers} - 3));
  for (uint32_t i = servers; i-- > 0;) {
    for (uint32_t j = i; j-- > 0;) {
      for (uint32_t k = j; k-- > 0;)
        std::erase(smaller.kept.emplace_back(nodes_except(nodes, NodeId(i), NodeId(j))), NodeId(k));
    }
  }
}

}  // namespace

std::vector<SmallerCluster> smaller_clusters(const Scenario& quiet, const Groups& groups,
                                             uint32_t nodes, const StepList& steps) {
  std::vector<SmallerCluster> out;
  if (!quiet.clocks.nodes.empty()) {
    out.push_back({quiet.tree, {nodes_except(nodes, kNoNode, kNoNode)}});
    out.back().tree.erase("clocks");
  } else if (quiet.tree.find("groups") != nullptr) {
    add_single_groups(quiet, groups, nodes, out);
  } else if (quiet.network.links.empty()) {
    if (groups[0].tolerated_byzantine > 1) add_three_fewer(quiet, nodes, out);
    add_fewer_servers(quiet, nodes, out);
    if (!quiet.faults.empty()) out = with_byzantine_renamed(out, quiet);
    add_fewer_clients(quiet, nodes, steps, out);
  }
  for (const NodeId honest : byzantine_servers(quiet)) {
    std::vector<NodeId> others = byzantine_servers(quiet);
    std::erase(others, honest);
    out.push_back({quiet.tree, {nodes_except(nodes, kNoNode, kNoNode)}});
    set_byzantine_servers(out.back().tree, others, quiet);
  }
  return out;
}

StepList steps_among(const StepList& steps, const std::vector<NodeId>& kept, const Groups& groups) {
  const auto renumber = [&](uint32_t& number) {
    const auto found = std::find(kept.begin(), kept.end(), NodeId(number));
    number = static_cast<uint32_t>(found - kept.begin());
    return found != kept.end();
  };
  StepList out{steps.front()};
  StepPicks first;
  for (StepPick pick : steps.front().picks ? *steps.front().picks : StepPicks{}) {
    if (renumber(pick.node)) first.push_back(pick);
  }
  out.front().picks = first.empty() ? nullptr : std::make_shared<const StepPicks>(std::move(first));
  for (size_t i = 1; i < steps.size(); ++i) {
    Step step = steps[i];
    const bool stays =
        renumber(step.node.value) && (!step.from.valid() || renumber(step.from.value));
    if (groups.size() == 1) step.channel = 0;
    if (stays) out.push_back(std::move(step));
  }
  return out;
}

bool involves_every_node(const StepList& steps, uint32_t nodes) {
  const std::vector<NodeId> all = nodes_except(nodes, kNoNode, kNoNode);
  return std::all_of(all.begin(), all.end(), [&](NodeId node) { return takes_part(node, steps); });
}

}  // namespace ordain::stepwise
