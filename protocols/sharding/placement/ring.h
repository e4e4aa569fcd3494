// A ring with virtual nodes: Karger, Lehman, Leighton, Panigrahy, Levine and Lewin, "Consistent
// Hashing and Random Trees", STOC 1997.
//
// Each node has several tokens, at random positions that only its name decides. A key belongs to
// the next token clockwise. So a node that joins takes keys from those that follow its tokens, and
// one that leaves gives its keys to them; between others nothing moves.
//
// A token is found by where it must be, not by halving: positions are uniform, so their first bits
// say nearly which token comes next.
#pragma once

#include <cstdint>
#include <vector>

#include "protocols/sharding/placement/lookup.h"

namespace ordain::placement {

struct RingMember {
  uint32_t node = 0;
  uint64_t name = 0;  // what its tokens are hashed from: its own for good
  uint32_t tokens = 0;
};

class Ring {
 public:
  Ring() = default;
  // Each salt makes another ring of the same members.
  explicit Ring(const std::vector<RingMember>& members, uint64_t salt = 0);

  // Tokens, in the order of their positions.
  size_t size() const { return positions_.empty() ? 0 : positions_.size() - 1; }
  uint64_t position(size_t token) const { return positions_[token]; }
  uint32_t node(size_t token) const { return nodes_[token]; }

  // The first token at or after the position, clockwise. Requires that there is one.
  size_t successor(uint64_t position) const {
    const size_t at = search(position);
    return at == size() ? 0 : at;
  }
  Found find(uint64_t position) const {
    const size_t at = search(position);
    return {nodes_[at], static_cast<uint32_t>(at - first_in_[position >> shift_] + 1)};
  }

  // Returns the node of the token that comes `skipped` tokens after the position's successor.
  uint32_t node_after(uint64_t position, size_t skipped) const {
    return nodes_[(successor(position) + skipped) % size()];
  }

  // The first so many different nodes that a walk clockwise from here meets; fewer where there are
  // fewer.
  std::vector<uint32_t> walk(uint64_t position, size_t count) const;

 private:
  size_t search(uint64_t position) const {
    size_t at = first_in_[position >> shift_];
    while (positions_[at] < position) ++at;
    return at;
  }

  // Behind the last token stands the first one again, where every search ends.
  std::vector<uint64_t> positions_;
  std::vector<uint32_t> nodes_;
  std::vector<uint32_t> first_in_;  // by a position's first bits: the first token that is not below
  uint32_t shift_ = 0;              // which leaves those bits
};

}  // namespace ordain::placement
