// Whose a key is: its preference list, the nodes that a walk clockwise from its position meets
// (DeCandia et al., 4.2 and 4.3).
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "protocols/sharding/placement/ring.h"
#include "protocols/sharding/ring/config.h"
#include "sim/base/json_writer.h"

namespace ordain::ring_store {

// Positions from first to last.
struct Range {
  uint64_t first = 0;
  uint64_t last = ~uint64_t{0};
  BOOST_DESCRIBE_CLASS(Range, (), (first, last), (), ())

  bool has(uint64_t position) const { return first <= position && position <= last; }
};

std::string display_summary(const Range& range);  // "12.50%..25.00%"
bool display_json(JsonWriter& out, const Range& range);

class Topology {
 public:
  Topology(const NodeBits& members, const Config& config, NodeId self);

  // The members, up to `most`: the first n own what lies here, and the others stand in for them in
  // this order.
  std::vector<NodeId> preference_list(uint64_t position, uint32_t most = NodeBits::kMost) const;
  // The first n of them.
  NodeBits owners(uint64_t position) const {
    return ring().size() == 0 ? NodeBits{} : tables_->owners[ring().successor(position)];
  }
  // Where both are owners; neighbours are joined.
  std::vector<Range> shared(NodeId one, NodeId other) const;

  const placement::Ring& ring() const { return tables_->ring; }
  uint64_t hash() const { return tables_->hash; }  // of all tokens

  // It follows from the members and the configuration.
  void encode(Encoder&) const {}
  using JsonShape = uint64_t;
  void write_json(JsonWriter& out) const { out.unsigned_integer(ring().size()); }

 private:
  // Everything that the tables depend on.
  struct Layout {
    NodeBits members;
    uint32_t tokens = 0;  // of each member
    uint32_t replicas = 0;
    uint32_t first_node = 0;  // from which the members' names count
    bool operator==(const Layout&) const = default;
  };
  struct Tables {
    explicit Tables(const Layout& from);

    Layout layout;
    placement::Ring ring;
    std::vector<NodeBits> owners;  // by token
    uint64_t hash = 0;
  };
  static std::shared_ptr<const Tables> tables_for(const Layout& layout);

  std::shared_ptr<const Tables> tables_;
};

}  // namespace ordain::ring_store
