#include "protocols/sharding/ring/topology.h"

#include <algorithm>

namespace ordain::ring_store {

Topology::Topology(const NodeBits& members, const Config& config, NodeId self)
    : tables_(tables_for({members, config.tokens, config.n,
                          config.broken(Mutant::iter_order) ? self.value : 0})) {}

Topology::Tables::Tables(const Layout& from) : layout(from) {
  std::vector<placement::RingMember> members;
  layout.members.for_each([&](NodeId node) {
    const uint32_t name = (node.value - layout.first_node) % NodeBits::kMost;
    members.push_back({node.value, name, layout.tokens});
  });
  ring = placement::Ring(members);
  owners.resize(ring.size());
  const uint32_t replicas = std::min(layout.replicas, layout.members.count());
  for (size_t token = 0; token < ring.size(); ++token) {
    for (size_t next = token; owners[token].count() < replicas; ++next)
      owners[token].add(NodeId(ring.node(next % ring.size())));
    hash = derive_key(derive_key(hash, ring.position(token)), ring.node(token));
  }
}

// All servers need the same few tables again and again, so each thread keeps the newest ones.
std::shared_ptr<const Topology::Tables> Topology::tables_for(const Layout& layout) {
  constexpr size_t kKept = 16;
  thread_local std::vector<std::shared_ptr<const Tables>> kept;
  for (const auto& tables : kept) {
    if (tables->layout == layout) return tables;
  }
  if (kept.size() == kKept) kept.erase(kept.begin());
  return kept.emplace_back(std::make_shared<const Tables>(layout));
}

std::vector<NodeId> Topology::preference_list(uint64_t position, uint32_t most) const {
  const std::vector<uint32_t> met =
      ring().walk(position, std::min(most, tables_->layout.members.count()));
  return {met.begin(), met.end()};
}

std::vector<Range> Topology::shared(NodeId one, NodeId other) const {
  std::vector<Range> out;
  const size_t tokens = ring().size();
  if (tokens == 0) return out;
  out.reserve(tokens / 2 + 1);
  NodeBits pair;
  pair.add(one);
  pair.add(other);
  bool in_range = false;
  // The positions beyond the last token belong to the first one.
  for (size_t token = 0; token <= tokens; ++token) {
    const bool is_shared = (tables_->owners[token < tokens ? token : 0] & pair) == pair;
    if (is_shared == in_range) continue;
    in_range = is_shared;
    const uint64_t first = token == 0 ? 0 : ring().position(token - 1) + 1;
    if (is_shared) {
      out.push_back({first, ~uint64_t{0}});
    } else {
      out.back().last = first - 1;
    }
  }
  return out;
}

}  // namespace ordain::ring_store
