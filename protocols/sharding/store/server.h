// A group that holds shards. Its transactions are those of two-phase commit, which it has in it;
// this is what comes with data that moves, and with clocks:
//
//   server.cc     starting, recovering, and who has waited for what
//   migration.cc  a shard goes from one group to another: freeze, copy, switch, delete
//   snapshots.cc  transactions have timestamps, and what only reads does so as of one
//
// A scenario runs it on one server, or on a group that Raft replicates (protocols/replicated): it
// knows nothing of that.
#pragma once

#include <boost/mp11/algorithm.hpp>
#include <map>

#include "protocols/commit/two_phase/server.h"
#include "protocols/sharding/store/messages.h"

namespace ordain::sharded_store {

// Those of a site come first (commit::Timer).
//   hand_over    a shard was sent and not acknowledged
//   commit_wait  a transaction's timestamp has passed;  read  so has the moment that one reads
//   report       of the load
BOOST_DEFINE_FIXED_ENUM_CLASS(Timer, uint8_t, work, idle, restart, probe, votes, decision, repeat,
                              hand_over, commit_wait, read, report)
static_assert(static_cast<uint8_t>(Timer::repeat) == static_cast<uint8_t>(commit::Timer::repeat));

// A transaction's part that only reads, until it can.
struct Reading {
  NodeId coordinator;
  Payload parts;
  LocalTime as_of;
  BOOST_DESCRIBE_CLASS(Reading, (), (coordinator, parts, as_of), (), ())
};

struct Server {
  using Ctx = Context<Server>;
  using Config = sharded_store::Config;
  using Messages = boost::mp11::mp_append<two_phase::Server::Messages,
                                          std::variant<Configuration, Handover, TakenOver>>;
  using Timer = sharded_store::Timer;
  using Area = commit::Area;
  using Records = boost::mp11::mp_append<two_phase::Server::Records,
                                         std::variant<Configuration, Handover, TakenOver>>;

  two_phase::Server transactions;
  Move move;                                    // with the last configuration
  bool open = false;                            // this group's own part in it is still to be done
  bool sent = false;                            // and the shard is on its way
  std::map<commit::Txn, LocalTime> timestamps;  // of those that wait until they have passed
  std::map<commit::Txn, Reading> readings;
  Load load;
  BOOST_DESCRIBE_CLASS(Server, (), (transactions, move, open, sent, timestamps, readings, load), (),
                       ())

  Server(const Config& config, NodeId id);
  static Server recover(const Config& config, NodeId id, const Durable& disk);

  void on_start(Ctx& ctx);
  void on_action(const ActionCall&, Ctx& ctx) { site().on_action(ctx); }
  void on_timer(Timer timer, uint64_t key, Ctx& ctx);
  template <class M>
  void on(const M& message, NodeId from, Ctx& ctx) {
    if (transactions.log.halted) return;
    if constexpr (requires { handle(message, from, ctx); }) {
      handle(message, from, ctx);
    } else {
      pass_on(message, from, ctx);
    }
    go_on(ctx);
  }

 private:
  commit::Site& site() { return transactions.site; }
  const commit::Site& site() const { return transactions.site; }
  uint64_t number() const { return site().placement.number; }
  Configuration configuration() const { return {site().placement, move}; }
  template <class M>
  void pass_on(const M& message, NodeId from, Ctx& ctx) {
    two_phase::Server::Ctx inner(ctx);
    transactions.on(message, from, inner);
  }

  // server.cc
  void take_back(const Payload& record, const Config& config);
  void go_on(Ctx& ctx);
  void handle(const kv::Request& request, NodeId client, Ctx& ctx);
  void handle(const commit::Execute& work, NodeId coordinator, Ctx& ctx);
  void count_load(const Transaction& parts);
  void report_load(Ctx& ctx);

  // migration.cc
  bool gives() const { return open && move.from == site().self; }
  void take_up(const Configuration& next);
  void take_in(const Handover& handover, const Config& config);
  void let_go();
  void handle(const Configuration& next, NodeId from, Ctx& ctx);
  void begin_move(Ctx& ctx);
  void hand_over(Ctx& ctx);
  void handle(const Handover& handover, NodeId from, Ctx& ctx);
  void handle(const TakenOver& message, NodeId from, Ctx& ctx);
  void report_left(Ctx& ctx) const;

  // snapshots.cc
  void handle(const commit::Executed& message, NodeId from, Ctx& ctx);
  void handle(const commit::RollBack& message, NodeId coordinator, Ctx& ctx);
  void wait_out(commit::Txn txn, Ctx& ctx);
  void wait_for(Timer timer, commit::Txn txn, LocalTime moment, Ctx& ctx);
  bool answer(commit::Txn txn, const Reading& reading, Ctx& ctx);
  bool may_change(uint64_t key, LocalTime as_of, const Config& config) const;
};

}  // namespace ordain::sharded_store
