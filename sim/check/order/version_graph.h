// Statements that one version of a key is no older than another, and whether some order of the
// versions agrees with them all.
//
// The first nodes are versions. A further node stands for a set of versions, so that "no older than
// all of these" is one edge. A version may be no older than a set that includes it, so only a cycle
// through two different versions is a contradiction.
#pragma once

#include <cstdint>
#include <utility>
#include <vector>

namespace ordain::check::order {

class VersionGraph {
 public:
  struct Link {
    uint32_t older;
    uint32_t newer;
    uint32_t witness;
  };

  explicit VersionGraph(uint32_t versions) : versions_(versions), nodes_(versions) {}

  // Returns a node for the versions of both nodes. The first may be kNone.
  uint32_t join(uint32_t a, uint32_t b);
  // States that `version` is no older than any version of `node`.
  void add(uint32_t node, uint32_t version, uint32_t witness);

  // Returns a cycle of versions, or nothing if they have an order. It takes linear time.
  std::vector<Link> cycle() const;
  uint64_t edges() const { return edges_.size(); }

 private:
  std::vector<Link> cycle_through(uint32_t a, uint32_t b) const;

  uint32_t versions_;
  uint32_t nodes_;
  std::vector<std::pair<uint32_t, uint32_t>> edges_;
  std::vector<uint32_t> witnesses_;  // by edge
};

}  // namespace ordain::check::order
