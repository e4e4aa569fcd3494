// The bundled client of a replicated service. It sends the operations of its driver (driver.h) as
// requests, and retries them.
//
// An operation goes to the server that answered last; a redirect's hint is followed at once, once a
// try; after a timeout the next server is asked. After `attempts` tries the client gives the
// operation up: it is *indeterminate*, since a request under way may still be executed, and the
// lane goes on with the next operation and the next server.
//
// Where sessions end (sessions.cc of the service), a client opens one before it asks for anything,
// and another when it learns that the last is gone. An operation that it sent under the one that is
// gone is indeterminate; one that it had not sent yet waits, and has *failed* if it runs out of
// tries before.
#pragma once

#include <variant>

#include "protocols/kv/driver.h"

namespace ordain::kv {

struct Client : Driver {
  using Ctx = Context<Client>;
  using Config = ClientConfig;
  using Messages = std::variant<Reply>;
  using Timer = ClientTimer;
  using Pick = ClientPick;
  using Area = ClientArea;
  using Records = std::variant<Incarnation>;

  NodeId server{0};      // to ask first: that answered last, or comes after one that did not
  uint64_t session = 0;  // open, as far as it knows; 0: none
  uint64_t care = 0;     // commands for the session's sake: opening, keeping it alive
  Lane caring;           // the one of them that is under way
  BOOST_DESCRIBE_CLASS(Client, (),
                       (self, incarnation, count_lost, issued, server, lanes, seen, session, care,
                        caring),
                       (), ())

  Client(const Config& config, NodeId id) : Driver(config, id) {}
  static Client recover(const Config& config, NodeId id, const Durable& disk);
  // The compiler can check a description only for a class that has all its members itself.
  void encode(Encoder& out) const;

  void on_start(Ctx& ctx);
  void on(const Reply& reply, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, uint64_t lane, Ctx& ctx);
  void on_liveness_phase(Ctx& ctx);
  void on_action(const ActionCall& call, Ctx& ctx);
  void on_action_timeout(Ctx& ctx);

 private:
  class Link;

  void issue(uint64_t lane, Ctx& ctx);
  void give_up(uint64_t lane, Ctx& ctx);
  void answer(uint64_t lane, const Reply& reply, NodeId from, Ctx& ctx);
  void try_again(uint64_t lane, Ctx& ctx);
  void follow_hint(const Reply& reply, NodeId from, Lane& lane, Ctx& ctx);
  void ask(NodeId to, Lane& lane, Ctx& ctx);
  void ask_next(Lane& lane, uint64_t number, Ctx& ctx);
  void wait(const Lane& lane, uint64_t number, Ctx& ctx);
  void complete(uint64_t lane, OpPhase phase, const Result& result, Ctx& ctx);
  uint64_t floor() const;
  static bool persists(const Lane& lane, const Config& config);

  // client_session.cc
  bool needs_session(Ctx& ctx) const;
  void care_for(Function what, Ctx& ctx);
  void hear_of_session(const Reply& reply, NodeId from, Ctx& ctx);
  void lose_session(Ctx& ctx);
  void keep_alive(Ctx& ctx);
  bool done(Ctx& ctx) const;
};

}  // namespace ordain::kv
