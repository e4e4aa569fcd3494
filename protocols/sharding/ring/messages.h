// What clients, coordinators and replicas say. An operation has one number, which its client gave
// it and which no other has: whoever is asked for it again does the same again, and an answer that
// comes late is as good as any. Only an answer that was given for another ring is not.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "protocols/sharding/ring/membership.h"
#include "protocols/sharding/ring/siblings.h"
#include "protocols/sharding/ring/store.h"
#include "sim/core/payload.h"

namespace ordain::ring_store {

// --- a client and its coordinator: get(key) and put(key, context, object), section 4
struct Get {
  uint64_t operation = 0;
  uint64_t key = 0;
  BOOST_DESCRIBE_CLASS(Get, (), (operation, key), (), ())
};
struct Got {
  uint64_t operation = 0;
  Payload siblings;  // a Siblings; none: nothing was found
  BOOST_DESCRIBE_CLASS(Got, (), (operation, siblings), (), ())
};
struct Put {
  uint64_t operation = 0;
  uint64_t key = 0;
  int64_t value = 0;
  Clock context;       // what the client has seen of the key: the write replaces it
  Writer writer = 0;   // the client's name in clocks
  uint64_t count = 0;  // of its writes, with this one
  BOOST_DESCRIBE_CLASS(Put, (), (operation, key, value, context, writer, count), (), ())
};
struct Stored {
  uint64_t operation = 0;
  BOOST_DESCRIBE_CLASS(Stored, (), (operation), (), ())
};

// --- a coordinator and its replicas
struct Read {
  uint64_t operation = 0;
  uint64_t ring = 0;  // the coordinator's
  uint64_t key = 0;
  BOOST_DESCRIBE_CLASS(Read, (), (operation, ring, key), (), ())
};
struct ReadReply {
  uint64_t operation = 0;
  uint64_t ring = 0;
  Payload siblings;
  BOOST_DESCRIBE_CLASS(ReadReply, (), (operation, ring, siblings), (), ())
};
struct Write {
  uint64_t operation = 0;
  uint64_t ring = 0;
  uint64_t key = 0;
  Payload siblings;
  NodeId hint;  // the owner for whom the receiver stands in; none: it is one itself
  BOOST_DESCRIBE_CLASS(Write, (), (operation, ring, key, siblings, hint), (), ())
};
struct WriteReply {
  uint64_t operation = 0;
  uint64_t ring = 0;
  BOOST_DESCRIBE_CLASS(WriteReply, (), (operation, ring), (), ())
};

// --- what servers pass on of what they have
struct Entry {
  uint64_t key = 0;
  Payload siblings;
  BOOST_DESCRIBE_CLASS(Entry, (), (key, siblings), (), ())
};
using Entries = std::vector<Entry>;

// Read repair, and what another one lacks by its hash tree. Handed over for good it is to be
// confirmed, by who knows the same ring.
struct Transfer {
  uint64_t ring = 0;
  bool confirm = false;
  Entries entries;
  BOOST_DESCRIBE_CLASS(Transfer, (), (ring, confirm, entries), (), ())
};
struct Receipt {
  uint64_t key = 0;
  uint64_t hash = 0;  // of what was received
  BOOST_DESCRIBE_CLASS(Receipt, (), (key, hash), (), ())
};
struct Confirmed {
  uint64_t ring = 0;
  std::vector<Receipt> receipts;
  BOOST_DESCRIBE_CLASS(Confirmed, (), (ring, receipts), (), ())
};

// Some nodes of the sender's hash tree; and ranges in which it has found a difference, with all
// that it has there.
struct Compare {
  uint64_t ring = 0;
  std::vector<Summary> summaries;
  BOOST_DESCRIBE_CLASS(Compare, (), (ring, summaries), (), ())
};
struct Exchange {
  uint64_t ring = 0;
  std::vector<Range> ranges;
  Entries entries;
  BOOST_DESCRIBE_CLASS(Exchange, (), (ring, ranges, entries), (), ())
};

// --- the ring
struct Gossip {
  Membership ring;
  std::vector<Peer> peers;
  BOOST_DESCRIBE_CLASS(Gossip, (), (ring, peers), (), ())
};
// A member asks those of the ring before for what this ring has made its own, and is handed it.
struct Claim {
  uint64_t ring = 0;
  BOOST_DESCRIBE_CLASS(Claim, (), (ring), (), ())
};
struct Handover {
  uint64_t ring = 0;
  Entries entries;
  BOOST_DESCRIBE_CLASS(Handover, (), (ring, entries), (), ())
};
// An operator announces a ring, and is told when it is settled: the next one may come.
struct Announce {
  Membership ring;
  BOOST_DESCRIBE_CLASS(Announce, (), (ring), (), ())
};
struct Settled {
  uint64_t ring = 0;
  BOOST_DESCRIBE_CLASS(Settled, (), (ring), (), ())
};

// --- the disk: a log of what was kept, of which the last record of a key holds; and the ring
struct KeptRecord {
  uint64_t key = 0;
  Payload siblings;  // none: handed over and forgotten
  BOOST_DESCRIBE_CLASS(KeptRecord, (), (key, siblings), (), ())
};
struct RingRecord {
  Membership ring;
  bool ready = false;
  BOOST_DESCRIBE_CLASS(RingRecord, (), (ring, ready), (), ())
};

std::string display_summary(const Put& put);
std::string display_summary(const Write& write);

std::string display_number(const Put* owner, std::string_view field, uint64_t number);
std::string_view display_pattern(const Put* owner, std::string_view field);

}  // namespace ordain::ring_store
