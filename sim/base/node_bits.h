// Some of the first 64 nodes, a bit each: a set that fits into a word, and so into a fact.
#pragma once

#include <bit>
#include <compare>
#include <cstdint>
#include <set>
#include <vector>

#include "sim/base/describe.h"
#include "sim/base/id.h"
#include "sim/base/json_writer.h"

namespace ordain {

struct NodeBits {
  static constexpr uint32_t kMost = 64;

  uint64_t bits = 0;

  static constexpr NodeBits first(uint32_t nodes) {
    return {nodes < kMost ? (uint64_t{1} << nodes) - 1 : ~uint64_t{0}};
  }
  static NodeBits of(const std::vector<NodeId>& nodes) {
    NodeBits out;
    for (NodeId node : nodes) out.add(node);
    return out;
  }

  constexpr bool has(NodeId node) const { return (bits & bit_of(node)) != 0; }
  // False: it was there before. Who is not among the first 64 never is.
  constexpr bool add(NodeId node) {
    const bool fresh = !has(node);
    bits |= bit_of(node);
    return fresh;
  }
  constexpr void remove(NodeId node) { bits &= ~bit_of(node); }
  constexpr bool empty() const { return bits == 0; }
  constexpr uint32_t count() const { return static_cast<uint32_t>(std::popcount(bits)); }

  // Calls f(NodeId) for each, in order.
  template <class F>
  void for_each(F f) const {
    for (uint64_t rest = bits; rest != 0; rest &= rest - 1) {
      f(NodeId(static_cast<uint32_t>(std::countr_zero(rest))));
    }
  }

  friend constexpr NodeBits operator&(NodeBits a, NodeBits b) { return {a.bits & b.bits}; }
  friend constexpr auto operator<=>(const NodeBits&, const NodeBits&) = default;

  using JsonShape = std::set<NodeId>;
  void write_json(JsonWriter& out) const {
    out.begin_array();
    for_each([&](NodeId node) { out.node(node); });
    out.end_array();
  }
  BOOST_DESCRIBE_CLASS(NodeBits, (), (bits), (), ())

 private:
  static constexpr uint64_t bit_of(NodeId node) {
    return node.value < kMost ? uint64_t{1} << node.value : 0;
  }
};

}  // namespace ordain
