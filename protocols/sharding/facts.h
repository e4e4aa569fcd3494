// What a ring looks like, for pictures of it: from these facts and the next token clockwise, who
// watches knows whose each key was and is. Positions are the first 32 bits.
#pragma once

#include <cstdint>
#include <string>

#include "sim/base/describe.h"
#include "sim/base/id.h"
#include "sim/core/fact_meaning.h"

namespace ordain::sharding {

constexpr uint32_t angle(uint64_t position) { return static_cast<uint32_t>(position >> 32); }

// A server has this token whenever it is on the ring.
struct TokenPlaced {
  NodeId node;
  uint32_t position = 0;
  BOOST_DESCRIBE_CLASS(TokenPlaced, (), (node, position), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "places a token of {node} at position {position}",
      .kind = FactKind::bookkeeping,
      .subject = "node"};
};

std::string display_summary(const TokenPlaced& token);

}  // namespace ordain::sharding
