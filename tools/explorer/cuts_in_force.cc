#include "tools/explorer/cuts_in_force.h"

#include <algorithm>
#include <map>
#include <utility>

namespace ordain::explorer {
namespace {

// What one partition cuts.
class Parted {
 public:
  Parted(std::vector<const Cut*> cuts, uint32_t nodes) : cuts_(std::move(cuts)) {
    for (NodeId node(0); node.value < nodes; ++node.value) {
      const auto touches = [&](const Cut* c) {
        return c->from.contains(node) || c->to.contains(node);
      };
      if (std::any_of(cuts_.begin(), cuts_.end(), touches)) nodes_.push_back(node);
    }
  }

  CutInForce describe() const {
    CutInForce out{cuts_.front()->mode == CutMode::hold, sides(), {}};
    if (!out.sides.empty()) return out;
    for (const NodeId from : nodes_) {
      for (const NodeId to : nodes_) {
        if (cut(from, to)) out.links.emplace_back(from, to);
      }
    }
    return out;
  }

 private:
  bool cut(NodeId from, NodeId to) const {
    return from != to && std::any_of(cuts_.begin(), cuts_.end(), [&](const Cut* c) {
             return c->from.contains(from) && c->to.contains(to);
           });
  }

  // Empty unless everybody hears exactly those on the same side.
  std::vector<std::vector<NodeId>> sides() const {
    std::vector<std::vector<NodeId>> out;
    for (const NodeId node : nodes_) {
      const auto hears = [&](const auto& side) { return !cut(side.front(), node); };
      const auto found = std::find_if(out.begin(), out.end(), hears);
      found == out.end() ? out.push_back({node}) : found->push_back(node);
    }
    for (const auto& one : out) {
      for (const auto& other : out) {
        for (const NodeId a : one) {
          for (const NodeId b : other) {
            if (cut(a, b) != (&one != &other)) return {};
          }
        }
      }
    }
    return out;
  }

  std::vector<const Cut*> cuts_;
  std::vector<NodeId> nodes_;
};

// Returns nothing if all the nodes are connected.
std::vector<std::vector<NodeId>> connected_sets(const Cuts& cuts, std::vector<NodeId> nodes) {
  const auto passes = [&](NodeId a, NodeId b) { return !cuts.dropped(a, b) && !cuts.held(a, b); };
  std::vector<std::vector<NodeId>> out;
  while (!nodes.empty()) {
    std::vector<NodeId> rest = nodes;
    std::vector<NodeId> reached{rest.front()};
    rest.erase(rest.begin());
    for (size_t i = 0; i < reached.size(); ++i) {
      std::erase_if(rest, [&](NodeId other) {
        const bool is_linked = passes(reached[i], other) || passes(other, reached[i]);
        if (is_linked) reached.push_back(other);
        return is_linked;
      });
    }
    std::erase_if(nodes, [&](NodeId node) {
      return std::find(rest.begin(), rest.end(), node) != rest.end();
    });
    out.push_back(std::exchange(nodes, rest));
  }
  if (out.size() == 1) out.clear();
  return out;
}

}  // namespace

Reach reach_of(const Network& links, const Groups& groups) {
  if (!links.cuts().any()) return {};
  Reach out{connected_sets(links.cuts(), groups.servers()), {}};
  for (const std::vector<NodeId>& side : out.sides) {
    if (side.size() == 1) out.isolated.push_back(side.front());
  }
  if (!out.sides.empty() || groups.size() == 1) return out;
  for (const Group& group : groups) {
    std::vector<NodeId> servers = groups.servers();
    std::erase_if(servers, [&](NodeId node) { return !group.has(node); });
    for (const std::vector<NodeId>& side : connected_sets(links.cuts(), servers))
      out.sides.push_back(side);
  }
  return out;
}

void write_reach(const Network& links, const Groups& groups, JsonWriter& out) {
  const Reach reach = reach_of(links, groups);
  out.begin_object();
  out.field("sides", reach.sides);
  out.field("isolated", reach.isolated);
  out.end_object();
}

std::vector<CutInForce> cuts_in_force(const Network& links, uint32_t nodes) {
  std::map<uint64_t, std::vector<const Cut*>> by_partition;
  for (const Cut& cut : links.cuts().in_force()) by_partition[cut.id].push_back(&cut);
  std::vector<CutInForce> out;
  for (auto& [id, cuts] : by_partition) {
    out.push_back(Parted(std::move(cuts), nodes).describe());
  }
  return out;
}

void write_cuts(const Network& links, uint32_t nodes, JsonWriter& out) {
  out.begin_array();
  for (const CutInForce& cut : cuts_in_force(links, nodes)) {
    out.begin_object();
    out.field("holds", cut.holds);
    out.field("sides", cut.sides);
    out.field("links", cut.links);
    out.end_object();
  }
  out.end_array();
}

}  // namespace ordain::explorer
