// A replicated key-value store, after CASPaxos (Rystsov, 2018). It has no leader and no log.
//
// A server with waiting commands picks a new ballot and collects promises from a majority. It
// applies the commands to the newest store among these promises, and replies to the clients once a
// majority has accepted the result. <ordain/node.h> describes the handlers and the context.
#pragma once

#include "messages.h"

namespace app {

BOOST_DEFINE_ENUM_CLASS(Mutant, forgets_disk)
BOOST_DEFINE_ENUM_CLASS(Timer, retry)
BOOST_DEFINE_ENUM_CLASS(Pick, retry_after)
BOOST_DEFINE_ENUM_CLASS(Area, acceptor)
BOOST_DEFINE_ENUM_CLASS(Phase, idle, preparing, accepting)

struct Config : ordain::Planted<Mutant> {
  ordain::Duration retry_low = ordain::milliseconds(100);
  ordain::Duration retry_high = ordain::milliseconds(400);
};

struct Server {
  using Ctx = ordain::Context<Server>;
  using Config = app::Config;
  using Messages = std::variant<kv::Request, Prepare, Promise, Accept, Accepted, Reject>;
  using Timer = app::Timer;
  using Pick = app::Pick;
  using Area = app::Area;
  using Records = std::variant<Acceptor>;

  Acceptor acceptor;  // only this survives a crash
  Phase phase = Phase::idle;
  Ballot ballot;                     // of this server's current attempt
  uint64_t highest_round = 0;        // that a Reject has named
  ordain::NodeBits votes;            // the servers that have replied in this phase
  Proposal proposal;                 // preparing: the newest among the promises; accepting: its own
  std::vector<kv::Command> waiting;  // not yet answered
  BOOST_DESCRIBE_CLASS(Server, (),
                       (acceptor, phase, ballot, highest_round, votes, proposal, waiting), (), ())

  Server(const Config& /*config*/, NodeId /*self*/) {}
  static Server recover(const Config& config, NodeId self, const ordain::Durable& disk);

  // As a proposer.
  void on(const kv::Request& request, NodeId from, Ctx& ctx);
  void on(const Promise& promise, NodeId from, Ctx& ctx);
  void on(const Accepted& accepted, NodeId from, Ctx& ctx);
  void on(const Reject& reject, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, Ctx& ctx);

  // As an acceptor.
  void on(const Prepare& prepare, NodeId from, Ctx& ctx);
  void on(const Accept& accept, NodeId from, Ctx& ctx);

 private:
  void start_ballot(Ctx& ctx);
  void enter(Phase next, Ctx& ctx);
  bool completes_majority(NodeId voter, const Ctx& ctx);
};

}  // namespace app
