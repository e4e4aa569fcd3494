// What servers and clients of the store report. Facts about what is kept come out once it is on
// disk.
#pragma once

#include <cstdint>
#include <string>

#include "protocols/sharding/facts.h"
#include "sim/base/node_bits.h"
#include "sim/core/fact_meaning.h"

namespace ordain::ring_store {

using sharding::TokenPlaced;

// --- the ring
struct RingAnnounced {  // by the operator
  uint64_t ring = 0;
  NodeBits members;
  BOOST_DESCRIBE_CLASS(RingAnnounced, (), (ring, members), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "(the operator) announces ring version {ring}: {members}", .subject = "ring"};
};
struct RingSettled {
  uint64_t ring = 0;
  BOOST_DESCRIBE_CLASS(RingSettled, (), (ring), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "(the operator) learns that the move to ring version {ring} is done",
      .subject = "ring"};
};
struct RingAdopted {
  uint64_t ring = 0;
  NodeBits members;
  uint64_t tokens = 0;  // a hash of who has which
  BOOST_DESCRIBE_CLASS(RingAdopted, (), (ring, members, tokens), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "adopts ring version {ring}: {members}",
                                        .subject = "ring"};
};
// The server has all that the ring made its own: so many keys that it had not.
struct TookOver {
  uint64_t ring = 0;
  uint64_t keys = 0;
  BOOST_DESCRIBE_CLASS(TookOver, (), (ring, keys), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "has all of its keys in ring version {ring} (new keys: {keys})",
      .subject = "ring"};
};
struct Suspected {
  NodeId node;
  BOOST_DESCRIBE_CLASS(Suspected, (), (node), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "suspects {node}", .subject = "node", .peer = "node"};
};
struct Trusted {
  NodeId node;
  BOOST_DESCRIBE_CLASS(Trusted, (), (node), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "no longer suspects {node}", .subject = "node", .peer = "node"};
};

// A coordinator sends a write to these servers, while it suspects those.
struct HostsChosen {
  uint64_t key = 0;
  NodeBits hosts;
  NodeBits suspected;
  BOOST_DESCRIBE_CLASS(HostsChosen, (), (key, hosts, suspected), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "sends a write of {key} to {hosts}",
                                        .kind = FactKind::bookkeeping,
                                        .subject = "key",
                                        .key = "key"};
};

// The same for the timeline of a story, with the owners for which some hosts may stand in.
struct WriteRouted {
  uint64_t key = 0;
  NodeBits hosts;
  NodeBits owners;
  BOOST_DESCRIBE_CLASS(WriteRouted, (), (key, hosts, owners), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "sends {key} to {hosts} for the owners {owners}", .subject = "key", .key = "key"};
};

// --- what is kept
// One of the versions that a server now keeps of a key, `place` from 1 to `of`. With the first one
// it has forgotten what it kept before.
struct Held {
  uint64_t key = 0;
  uint32_t position = 0;  // on the ring
  int64_t value = 0;
  uint64_t place = 0;
  uint64_t of = 0;
  BOOST_DESCRIBE_CLASS(Held, (), (key, position, value, place, of), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "holds {key} = {value} as version {place} of {of}",
      .subject = "key",
      .key = "key"};
};
struct HintKept {
  uint64_t key = 0;
  NodeId owner;  // for whom
  BOOST_DESCRIBE_CLASS(HintKept, (), (key, owner), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "stores a hinted replica of {key} for {owner}",
                                        .subject = "key",
                                        .peer = "owner",
                                        .key = "key"};
};
// Its owners have confirmed the key, and the server forgets it.
struct HandedOver {
  uint64_t key = 0;
  NodeBits owners;
  BOOST_DESCRIBE_CLASS(HandedOver, (), (key, owners), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "deletes its copy of {key} after a handoff to {owners}",
      .subject = "key",
      .key = "key"};
};
// A read has shown that a server was behind, and it is sent what it lacks.
struct Repaired {
  uint64_t key = 0;
  NodeId server;
  BOOST_DESCRIBE_CLASS(Repaired, (), (key, server), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "sends {server} a read repair for {key}",
                                        .subject = "key",
                                        .peer = "server",
                                        .key = "key"};
};
// The hash trees have differed, and so many keys were new to the server.
struct Synchronised {
  NodeId with;
  uint64_t keys = 0;
  BOOST_DESCRIBE_CLASS(Synchronised, (), (with, keys), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence = "compares Merkle trees with {with} (new keys: {keys})",
      .subject = "with",
      .subject_name = "node",
      .peer = "with"};
};

// A coordinator has no memory for another operation. One that it takes on all the same is its
// death, if a fault of the scenario says so.
struct Full {
  uint64_t operations = 0;
  bool refused = false;
  BOOST_DESCRIBE_CLASS(Full, (), (operations, refused), (), ())
  static constexpr FactMeaning kMeaning{
      .sentence =
          "has no memory for another operation (in progress: {operations}; refused: {refused})"};
};

// After a crash: what the disk had kept.
struct Recovered {
  uint64_t keys = 0;
  bool lost = false;  // some of it cannot be read
  BOOST_DESCRIBE_CLASS(Recovered, (), (keys, lost), (), ())
  static constexpr FactMeaning kMeaning{.sentence =
                                            "recovers from disk (keys: {keys}; data lost: {lost})"};
};
// With strict quorums a server that has lost what it had promised to keep takes no further part.
struct Halted {
  uint64_t keys = 0;  // that it still had
  BOOST_DESCRIBE_CLASS(Halted, (), (keys), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "halts: its durable state is unreadable"};
};

// --- a client: one of the values that its read has found
struct Found {
  uint64_t key = 0;
  int64_t value = 0;
  BOOST_DESCRIBE_CLASS(Found, (), (key, value), (), ())
  static constexpr FactMeaning kMeaning{.sentence = "reads {key} = {value}",
                                        .kind = FactKind::bookkeeping,
                                        .subject = "key",
                                        .key = "key"};
};

std::string display_summary(const Held& held);

}  // namespace ordain::ring_store
