// The client of the commit protocols: the workload's client (protocols/kv), plus the checks that
// the first client makes during the liveness phase (properties/healing.h).
#pragma once

#include <map>
#include <vector>

#include "protocols/kv/client.h"
#include "sim/base/node_bits.h"

namespace ordain::commit {

// Polls every site for its lock table, and runs two fresh transactions over all sites that reply:
// one that writes, then one that only reads. Each is retried until it commits, and is split where
// there are more sites than a transaction has parts.
//
// The transactions are not part of the history. They use pinned keys (placement.h), so they reach
// every site wherever the shards are, and the workload can neither see nor starve them.
//
// With ClientConfig::liveness_keys, the check then reads some of the workload's keys, one at a
// time, before it reports the second transaction. It does so only if every site has replied.
struct LivenessCheck {
  static constexpr uint64_t kTimerKey = ~uint64_t{0};  // of ClientTimer::retry; above every lane

  NodeBits sites;                       // that hold data; empty: the check has not begun
  std::map<NodeId, uint64_t> sessions;  // the incarnation of each site that has replied
  NodeBits chosen;                      // the sites that the transactions have to cover
  NodeBits remaining;                   // those that the current kind has not covered yet
  bool writes = true;                   // the current kind
  uint64_t poll_sequence = 0;           // the sequence numbers of transactions follow it
  uint64_t first_try = 0;               // of the current transaction
  uint64_t last_try = 0;
  uint32_t polls_left = 0;       // before the next try
  std::vector<uint64_t> unread;  // keys of the workload
  BOOST_DESCRIBE_CLASS(LivenessCheck, (),
                       (sites, sessions, chosen, remaining, writes, poll_sequence, first_try,
                        last_try, polls_left, unread),
                       (), ())

  // Adds `unread` only if it has a key, so that it changes no other digest.
  void encode(Encoder& out) const;

  // Starts the check, if `client` is the first one.
  void begin(const kv::Client& client, const kv::ClientConfig& config, NodeBits data_sites,
             Ctx& ctx);
  // Ends the check, if it has begun, and returns the sequence numbers to `client`.
  void cancel(kv::Client& client, Ctx& ctx);
  bool owns(const kv::Reply& reply) const {
    return !sites.empty() && reply.sequence >= poll_sequence;
  }
  void on(const kv::Reply& reply, NodeId from, Ctx& ctx);
  void on_timer(Ctx& ctx);

 private:
  bool reads_workload() const { return remaining.empty() && chosen == sites && !unread.empty(); }
  bool has_transaction() const { return !remaining.empty() || reads_workload(); }
  void poll(Ctx& ctx) const;
  void choose_sites(Ctx& ctx);
  void committed(Ctx& ctx);
  void try_transaction(Ctx& ctx);
};

struct Client : kv::Client {
  using Ctx = Context<Client>;

  LivenessCheck liveness_check;
  BOOST_DESCRIBE_CLASS(Client, (),
                       (self, incarnation, count_lost, issued, server, lanes, seen, session, care,
                        caring, liveness_check),
                       (), ())

  Client(const Config& config, NodeId id) : kv::Client(config, id) {}
  static Client recover(const Config& config, NodeId id, const Durable& disk);
  // The compiler can check a description only for a class that has all its members itself.
  void encode(Encoder& out) const;

  void on_start(Ctx& ctx);
  void on(const kv::Reply& reply, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, uint64_t lane, Ctx& ctx);
  void on_liveness_phase(Ctx& ctx);
  void on_action(const ActionCall& call, Ctx& ctx);
  void on_action_timeout(Ctx& ctx);
};

}  // namespace ordain::commit
