#include "sim/check/order/version_graph.h"

#include <algorithm>

#include "sim/check/isolation/incremental_order.h"
#include "sim/check/order/register_history.h"

namespace ordain::check::order {
namespace {

// Returns the nodes in the order in which a depth-first search leaves them.
std::vector<uint32_t> postorder(const isolation::Adjacency& next, uint32_t nodes) {
  std::vector<uint32_t> order;
  std::vector<bool> is_visited(nodes, false);
  std::vector<std::pair<uint32_t, const uint32_t*>> path;
  const auto visit = [&](uint32_t node) {
    if (!is_visited[node]) path.emplace_back(node, next.begin(node));
    is_visited[node] = true;
  };
  for (uint32_t root = 0; root < nodes; ++root) {
    for (visit(root); !path.empty();) {
      auto& [node, edge] = path.back();
      if (edge != next.end(node)) {
        visit(*edge++);
      } else {
        order.push_back(node);
        path.pop_back();
      }
    }
  }
  return order;
}

}  // namespace

uint32_t VersionGraph::join(uint32_t a, uint32_t b) {
  if (a == kNone || a == b) return b;
  add(a, nodes_, kNone);
  add(b, nodes_, kNone);
  return nodes_++;
}

void VersionGraph::add(uint32_t node, uint32_t version, uint32_t witness) {
  edges_.emplace_back(node, version);
  witnesses_.push_back(witness);
}

// Kosaraju's algorithm, up to the first strongly connected component with two versions.
std::vector<VersionGraph::Link> VersionGraph::cycle() const {
  std::vector<uint32_t> roots = postorder(isolation::Adjacency(nodes_, edges_, false), nodes_);
  std::reverse(roots.begin(), roots.end());
  const isolation::Adjacency previous(nodes_, edges_, true);
  std::vector<bool> is_taken(nodes_, false);
  std::vector<uint32_t> component;
  for (const uint32_t root : roots) {
    if (is_taken[root]) continue;
    is_taken[root] = true;
    component.assign(1, root);
    uint32_t version = kNone;
    for (size_t i = 0; i < component.size(); ++i) {
      const uint32_t node = component[i];
      if (node < versions_ && version != kNone) return cycle_through(version, node);
      if (node < versions_) version = node;
      for (const uint32_t* from = previous.begin(node); from != previous.end(node); ++from) {
        if (!is_taken[*from]) component.push_back(*from);
        is_taken[*from] = true;
      }
    }
  }
  return {};
}

// Returns the shortest path from `a` to `b`, and the shortest one back.
std::vector<VersionGraph::Link> VersionGraph::cycle_through(uint32_t a, uint32_t b) const {
  std::vector<std::pair<uint32_t, uint32_t>> numbered;
  numbered.reserve(edges_.size());
  for (uint32_t edge = 0; edge < edges_.size(); ++edge)
    numbered.emplace_back(edges_[edge].first, edge);
  const isolation::Adjacency leaving(nodes_, numbered, false);
  std::vector<Link> backwards;
  for (const auto& [from, to] : {std::pair(b, a), std::pair(a, b)}) {
    std::vector<uint32_t> entered_by(nodes_, kNone), queue{from};
    for (size_t i = 0; entered_by[to] == kNone; ++i) {
      for (const uint32_t* edge = leaving.begin(queue[i]); edge != leaving.end(queue[i]); ++edge) {
        const uint32_t node = edges_[*edge].second;
        if (entered_by[node] != kNone) continue;
        entered_by[node] = *edge;
        queue.push_back(node);
      }
    }
    for (uint32_t node = to; node != from;) {
      if (node < versions_) backwards.push_back({kNone, node, witnesses_[entered_by[node]]});
      node = backwards.back().older = edges_[entered_by[node]].first;
    }
  }
  return {backwards.rbegin(), backwards.rend()};
}

}  // namespace ordain::check::order
