#include "protocols/paxos/multi/operator.h"

#include "protocols/kv/membership.h"

namespace ordain::multi_paxos {

void Operator::on_action(const ActionCall& call, Ctx& ctx) {
  const auto [change, servers] = kv::member_request(call);
  request = {request.number + 1};
  if (change == kv::MemberChange::join) request.join = NodeBits::of(servers);
  if (change == kv::MemberChange::leave) request.leave = NodeBits::of(servers);
  if (change == kv::MemberChange::transfer) request.leader = servers.front();
  on_timer(Timer::retry, ctx);
}

void Operator::on_timer(Timer timer, Ctx& ctx) const {
  ctx.broadcast(request);
  ctx.set_timer(timer, ctx.config().heartbeat);
}

void Operator::on(const AdminReply& reply, NodeId from, Ctx& ctx) const {
  if (reply.number != request.number) return;
  ctx.cancel_timer(Timer::retry);
  finish_action(ctx, {.server = from});
}

}  // namespace ordain::multi_paxos
