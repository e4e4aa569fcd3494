// What the comparison reports: who joins and leaves, and then a line for each method.
#pragma once

#include <cstdint>

#include "protocols/sharding/facts.h"
#include "protocols/sharding/placement/config.h"
#include "sim/core/fact_meaning.h"

namespace ordain::placement {

using sharding::TokenPlaced;

struct Joined {
  NodeId node;
  uint64_t tokens = 0;
  uint64_t change = 0;  // 0: it was there from the start
  BOOST_DESCRIBE_CLASS(Joined, (), (node, tokens, change), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "puts {node} on the ring (tokens: {tokens})",
                                        .subject = "node"};
};
struct Left {
  NodeId node;
  BOOST_DESCRIBE_CLASS(Left, (), (node), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "removes server {node}", .subject = "node"};
};

// The ring has changed so many times. What follows is about this many requests: one for each key,
// or as popular as it is.
struct Requested {
  uint64_t change = 0;
  uint64_t servers = 0;
  uint64_t requests = 0;
  BOOST_DESCRIBE_CLASS(Requested, (), (change, servers, requests), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "places {requests} requests on {servers} servers", .subject = "change"};
};

// What a method makes of them. `needless` are those that moved from one server to another although
// both were there before and after.
struct Placed {
  Method method = Method::ring;
  uint64_t moved = 0;
  uint64_t needless = 0;
  bool minimal = false;  // it promises that there are none
  uint64_t most = 0;     // on one server
  uint64_t steps = 0;    // of a hundred lookups
  BOOST_DESCRIBE_CLASS(Placed, (), (method, moved, needless, minimal, most, steps), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "tries {method}: {moved} moved, max load {most}", .subject = "method"};
};

// With details, for each key: whose it was on the ring, none at first, and whose it is.
struct KeyPlaced {
  uint64_t key = 0;
  uint32_t position = 0;
  NodeId from;
  NodeId to;
  BOOST_DESCRIBE_CLASS(KeyPlaced, (), (key, position, from, to), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "places {key} on {to}",
                                        .kind = FactKind::bookkeeping,
                                        .subject = "key",
                                        .key = "key"};
};

// With more than one replica: a host of the key on the ring, `place` from 1 to `of`. Keys between
// the same two tokens have the same hosts, so only the first of them is reported.
struct ReplicaPlaced {
  uint64_t key = 0;
  NodeId host;
  uint64_t place = 0;
  uint64_t of = 0;
  BOOST_DESCRIBE_CLASS(ReplicaPlaced, (), (key, host, place, of), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "places replica {place} of {of} of {key} on {host}",
      .subject = "key",
      .key = "key"};
};

}  // namespace ordain::placement
