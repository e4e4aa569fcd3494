#include "protocols/sharding/placement/ring.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace ordain::placement {

Ring::Ring(const std::vector<RingMember>& members, uint64_t salt) {
  std::vector<std::pair<uint64_t, uint32_t>> tokens;
  for (const RingMember& member : members) {
    const uint64_t key = derive_key(salt, member.name);
    for (uint32_t i = 0; i < member.tokens; ++i) tokens.emplace_back(draw(key, i), member.node);
  }
  std::sort(tokens.begin(), tokens.end());
  for (const auto& [position, node] : tokens) {
    positions_.push_back(position);
    nodes_.push_back(node);
  }
  positions_.push_back(~uint64_t{0});
  nodes_.push_back(tokens.empty() ? 0 : nodes_.front());
  // One to two parts for each token: a search looks at little more than one of them.
  const auto bits = std::max<uint32_t>(1, static_cast<uint32_t>(std::bit_width(tokens.size())));
  shift_ = 64 - bits;
  first_in_.reserve(size_t{1} << bits);
  uint32_t at = 0;
  for (uint64_t part = 0; part < uint64_t{1} << bits; ++part) {
    while (at < size() && positions_[at] >> shift_ < part) ++at;
    first_in_.push_back(at);
  }
}

std::vector<uint32_t> Ring::walk(uint64_t position, size_t count) const {
  std::vector<uint32_t> out;
  if (size() == 0) return out;
  out.reserve(std::min<size_t>(count, size()));
  size_t at = successor(position);
  for (size_t seen = 0; seen < size() && out.size() < count; ++seen) {
    if (std::find(out.begin(), out.end(), nodes_[at]) == out.end()) out.push_back(nodes_[at]);
    at = at + 1 == size() ? 0 : at + 1;
  }
  return out;
}

}  // namespace ordain::placement
