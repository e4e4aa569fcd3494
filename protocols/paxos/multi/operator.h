// The operator: a node after the clients that makes a story's requests to join, leave or lead. It
// repeats each request to all servers until a leader confirms it.
#pragma once

#include <variant>

#include "protocols/paxos/multi/config.h"
#include "protocols/paxos/multi/messages.h"
#include "sim/core/action_call.h"

namespace ordain::multi_paxos {

BOOST_DEFINE_FIXED_ENUM_CLASS(OperatorTimer, uint8_t, retry)

struct Operator {
  using Ctx = Context<Operator>;
  using Config = multi_paxos::Config;
  using Messages = std::variant<AdminReply>;
  using Timer = OperatorTimer;

  AdminRequest request;  // the latest
  BOOST_DESCRIBE_CLASS(Operator, (), (request), (), ())

  Operator(const Config& /*config*/, NodeId /*self*/) {}

  static void on_start(Ctx& /*ctx*/) {}
  void on_action(const ActionCall& call, Ctx& ctx);
  static void on_action_timeout(Ctx& ctx) { ctx.cancel_timer(Timer::retry); }
  void on(const AdminReply& reply, NodeId from, Ctx& ctx) const;
  void on_timer(Timer timer, Ctx& ctx) const;
};

}  // namespace ordain::multi_paxos
