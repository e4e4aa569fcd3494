// The operator: one more node, after the clients, that adds servers to the ring and removes them by
// the scenario's schedule (DeCandia et al., 4.8.1). It also makes a story's changes.
//
// It alone makes rings, one after another, and the next one only when a server has told it that the
// last is settled. It tells one server, and after a while the next: gossip does the rest. The ring
// that it has announced is on its disk first, so that there are never two of one number.
#pragma once

#include <variant>

#include "protocols/sharding/ring/config.h"
#include "protocols/sharding/ring/messages.h"
#include "sim/core/action_call.h"
#include "sim/core/context.h"
#include "sim/core/durable.h"

namespace ordain::ring_store {

BOOST_DEFINE_FIXED_ENUM_CLASS(OperatorTimer, uint8_t, wait, retry)
BOOST_DEFINE_FIXED_ENUM_CLASS(OperatorPick, uint8_t, wait_time)
BOOST_DEFINE_FIXED_ENUM_CLASS(OperatorArea, uint8_t, ring)

struct Operator {
  using Ctx = Context<Operator>;
  using Config = ring_store::Config;
  using Messages = std::variant<Settled>;
  using Timer = OperatorTimer;
  using Pick = OperatorPick;
  using Area = OperatorArea;
  using Records = std::variant<Membership>;

  Membership ring;  // the last one that it has made; persistent
  bool settled = true;
  NodeId server;  // told last
  BOOST_DESCRIBE_CLASS(Operator, (), (ring, settled, server), (), ())

  Operator(const Config& config, NodeId) : ring(config.first_ring()), server(NodeId(0)) {}
  static Operator recover(const Config& config, NodeId self, const Durable& disk);

  void on_start(Ctx& ctx);
  void on(const Settled& settled, NodeId from, Ctx& ctx);
  void on_timer(Timer timer, Ctx& ctx);
  void on_action(const ActionCall& call, Ctx& ctx);

 private:
  void wait(Ctx& ctx);
  void make_next(Ctx& ctx);
  void change_to(NodeBits members, Ctx& ctx);
  void announce(Ctx& ctx);
};

}  // namespace ordain::ring_store
