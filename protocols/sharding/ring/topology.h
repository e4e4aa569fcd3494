// Whose a key is: its preference list, the nodes that a walk clockwise from its position meets
// (DeCandia et al., 4.2 and 4.3).
#pragma once

#include <vector>

#include "protocols/sharding/placement/ring.h"
#include "protocols/sharding/ring/config.h"

namespace ordain::ring_store {

// Positions from first to last.
struct Range {
  uint64_t first = 0;
  uint64_t last = ~uint64_t{0};
  BOOST_DESCRIBE_CLASS(Range, (), (first, last), (), ())

  bool has(uint64_t position) const { return first <= position && position <= last; }
};

class Topology {
 public:
  Topology(const NodeBits& members, const Config& config, NodeId self);

  // Every member: the first n own what lies here, the others stand in for them in this order.
  std::vector<NodeId> preference_list(uint64_t position) const;
  // The first n of them.
  NodeBits owners(uint64_t position) const {
    return ring_.size() == 0 ? NodeBits{} : owners_[ring_.successor(position)];
  }
  // Where both are owners; neighbours are joined.
  std::vector<Range> shared(NodeId one, NodeId other) const;

  const placement::Ring& ring() const { return ring_; }
  uint64_t hash() const;  // of all tokens

  // It follows from the members and the configuration.
  void encode(Encoder&) const {}
  void write_json(JsonWriter& out) const { out.unsigned_integer(ring_.size()); }

 private:
  uint32_t members_;  // a walk that has met so many need not go round
  placement::Ring ring_;
  std::vector<NodeBits> owners_;  // by token
};

}  // namespace ordain::ring_store
