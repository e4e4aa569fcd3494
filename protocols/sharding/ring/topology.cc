#include "protocols/sharding/ring/topology.h"

namespace ordain::ring_store {

Topology::Topology(const NodeBits& members, const Config& config, NodeId self)
    : members_(members.count()) {
  std::vector<placement::RingMember> tokens;
  members.for_each([&](NodeId node) {
    const uint32_t from_itself = (node.value - self.value) % NodeBits::kMost;
    const uint32_t name = config.broken(Mutant::iter_order) ? from_itself : node.value;
    tokens.push_back({node.value, name, config.tokens});
  });
  ring_ = placement::Ring(tokens);
  for (size_t token = 0; token < ring_.size(); ++token) {
    NodeBits& owners = owners_.emplace_back();
    for (const uint32_t node : ring_.walk(ring_.position(token), config.n))
      owners.add(NodeId(node));
  }
}

std::vector<NodeId> Topology::preference_list(uint64_t position) const {
  const std::vector<uint32_t> met = ring_.walk(position, members_);
  return {met.begin(), met.end()};
}

std::vector<Range> Topology::shared(NodeId one, NodeId other) const {
  std::vector<Range> out;
  const auto take = [&](Range range) {
    const NodeBits both = owners(range.last);
    if (!both.has(one) || !both.has(other)) return;
    if (!out.empty() && out.back().last + 1 == range.first) {
      out.back().last = range.last;
    } else {
      out.push_back(range);
    }
  };
  uint64_t first = 0;
  for (size_t token = 0; token < ring_.size(); ++token) {
    take({first, ring_.position(token)});
    first = ring_.position(token) + 1;
  }
  take({first, ~uint64_t{0}});  // beyond the last token: the first one's
  return out;
}

uint64_t Topology::hash() const {
  uint64_t out = 0;
  for (size_t token = 0; token < ring_.size(); ++token)
    out = derive_key(derive_key(out, ring_.position(token)), ring_.node(token));
  return out;
}

}  // namespace ordain::ring_store
