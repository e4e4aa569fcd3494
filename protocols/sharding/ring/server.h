// A server of a store in Dynamo's way: DeCandia et al., "Dynamo: Amazon's Highly Available
// Key-value Store", SOSP 2007. Every server keeps its part of the ring, and coordinates whatever
// clients bring to it:
//
//   coordinator.cc    reads and writes of clients: quorums, read repair                      (4.5)
//   replica.cc        what coordinators ask of a replica; what is kept, on disk
//   handoff.cc        what lies here and belongs to others goes to them: hints, old ranges   (4.6)
//   anti_entropy.cc   owners of a range compare hash trees                                   (4.7)
//   gossip.cc         who is there; new rings, and taking over what they give               (4.8)
//   server.cc         starting and recovering
#pragma once

#include <map>
#include <variant>
#include <vector>

#include "protocols/sharding/ring/facts.h"
#include "protocols/sharding/ring/messages.h"
#include "sim/core/context.h"
#include "sim/core/durable.h"

namespace ordain::ring_store {

BOOST_DEFINE_FIXED_ENUM_CLASS(ServerTimer, uint8_t, gossip, handoff, anti_entropy,
                              operation)  // whose key is the operation
BOOST_DEFINE_FIXED_ENUM_CLASS(ServerPick, uint8_t, start, peer)
BOOST_DEFINE_FIXED_ENUM_CLASS(ServerArea, uint8_t, log, ring)

// Who has answered a read, and with what.
struct Answer {
  NodeId from;
  uint64_t hash = 0;
  BOOST_DESCRIBE_CLASS(Answer, (), (from, hash), (), ())
};

// What a client has asked for, at its coordinator.
struct Operation {
  NodeId client;
  uint64_t key = 0;
  uint64_t ring = 0;   // for which replicas were asked
  uint32_t asked = 0;  // so many
  uint32_t count = 0;  // of their answers
  NodeBits answered;
  Siblings found;               // a read: in all answers together
  std::vector<Answer> answers;  // to it
  BOOST_DESCRIBE_CLASS(Operation, (), (client, key, ring, asked, count, answered, found, answers),
                       (), ())
};

struct Server {
  using Ctx = Context<Server>;
  using Config = ring_store::Config;
  using Messages = std::variant<Get, Put, Read, ReadReply, Write, WriteReply, Transfer, Confirmed,
                                Compare, Exchange, Gossip, Claim, Handover, Announce>;
  using Timer = ServerTimer;
  using Pick = ServerPick;
  using Area = ServerArea;
  using Records =
      std::variant<KeptRecord, RingRecord, Siblings>;  // on disk, and inside of messages

  NodeId self;
  Membership ring;  // with `ready`, persistent
  bool ready;       // the server has what the ring made its own
  Topology topology;
  NodeBits handed_over;  // members of the ring before who have given it what they had for it
  uint64_t gained = 0;   // keys by that
  Peers peers;

  Store store;               // persistent
  uint64_t last_record = 0;  // of the disk's log
  std::map<uint64_t, Operation> operations;
  NodeId compared;  // with whom last

  bool recovered = false;
  bool lost = false;  // part of the disk
  bool torn = false;  // the log's end, to be cut off
  BOOST_DESCRIBE_CLASS(Server, (),
                       (self, ring, ready, topology, handed_over, gained, peers, store, last_record,
                        operations, compared, recovered, lost, torn),
                       (), ())

  Server(const Config& config, NodeId id);
  static Server recover(const Config& config, NodeId id, const Durable& disk);

  void on_start(Ctx& ctx);
  void on_timer(Timer timer, uint64_t key, Ctx& ctx);
  template <class M>
  void on(const M& message, NodeId from, Ctx& ctx) {
    if (!halted(ctx)) handle(message, from, ctx);
  }

 private:
  // server.cc
  void read_log(const Durable& disk);
  void read_ring(const Config& config, const Durable& disk);
  bool halted(Ctx& ctx) const { return lost && !ctx.config().sloppy; }

  // coordinator.cc
  void handle(const Get& get, NodeId client, Ctx& ctx);
  void handle(const Put& put, NodeId client, Ctx& ctx);
  void handle(const ReadReply& reply, NodeId from, Ctx& ctx);
  void handle(const WriteReply& reply, NodeId from, Ctx& ctx);
  struct Target {
    NodeId node;
    NodeId hint;
  };
  bool has_room(Ctx& ctx) const;
  std::vector<Target> targets(uint64_t key, Ctx& ctx) const;
  void begin(uint64_t operation, uint64_t key, NodeId client, size_t asked, Ctx& ctx);
  Clock clock_of(const Put& put, Ctx& ctx) const;
  Operation* count(uint64_t operation, uint64_t ring, NodeId from, Ctx& ctx);
  void end(uint64_t operation, Ctx& ctx);

  // replica.cc
  void handle(const Read& read, NodeId from, Ctx& ctx);
  void handle(const Write& write, NodeId from, Ctx& ctx);
  bool may_answer(uint64_t of_ring, NodeId from, Ctx& ctx);
  bool keep(const Entry& entry, Ctx& ctx);
  size_t keep_all(const Entries& entries, Ctx& ctx);
  void save(KeptRecord record, Ctx& ctx);
  void tell(const Kept& kept, Ctx& ctx) const;

  // handoff.cc
  void hand_over(Ctx& ctx);
  void handle(const Transfer& transfer, NodeId from, Ctx& ctx);
  void handle(const Confirmed& confirmed, NodeId from, Ctx& ctx);

  // anti_entropy.cc
  void compare(Ctx& ctx);
  void handle(const Compare& compare, NodeId from, Ctx& ctx);
  void handle(const Exchange& exchange, NodeId from, Ctx& ctx);

  // gossip.cc
  void gossip(Ctx& ctx);
  void judge_peers(Ctx& ctx);
  void handle(const Gossip& gossip, NodeId from, Ctx& ctx);
  void handle(const Announce& announce, NodeId from, Ctx& ctx);
  void adopt(const Membership& next, Ctx& ctx);
  void tell_ring(Ctx& ctx) const;
  void claim(Ctx& ctx);
  void handle(const Claim& claim, NodeId from, Ctx& ctx);
  void handle(const Handover& handover, NodeId from, Ctx& ctx);
  void become_ready(Ctx& ctx);
  void save_ring(Ctx& ctx) const;
};

}  // namespace ordain::ring_store
