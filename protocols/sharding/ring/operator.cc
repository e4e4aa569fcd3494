#include "protocols/sharding/ring/operator.h"

#include "protocols/kv/membership.h"
#include "protocols/sharding/ring/facts.h"

namespace ordain::ring_store {
namespace {

constexpr Duration kRetry = milliseconds(100);

}  // namespace

Operator Operator::recover(const Config& config, NodeId self, const Durable& disk) {
  Operator out(config, self);
  if (const auto* last = disk.find<Membership>(Area::ring)) {
    out.ring = *last;
    out.settled = false;  // as far as it knows
  }
  return out;
}

void Operator::on_start(Ctx& ctx) { settled ? wait(ctx) : announce(ctx); }

void Operator::on_timer(Timer timer, Ctx& ctx) {
  timer == Timer::wait ? make_next(ctx) : announce(ctx);
}

// The first ring has the number 1, so a ring's number says how many steps are done.
void Operator::wait(Ctx& ctx) {
  const Config& config = ctx.config();
  if (ring.number > config.changes.size()) return;
  const sharding::RingChange& next = config.changes[ring.number - 1];
  ctx.set_timer(Timer::wait, ctx.pick(Pick::wait_time, next.after_low, next.after_high));
}

void Operator::make_next(Ctx& ctx) {
  const sharding::RingChange& change = ctx.config().changes[ring.number - 1];
  NodeBits members = ring.members;
  for (const NodeId node : change.leave) members.remove(node);
  for (const NodeId node : change.join) members.add(node);
  change_to(members, ctx);
}

// A change cannot be withdrawn, so one that has timed out goes on.
void Operator::on_action(const ActionCall& call, Ctx& ctx) {
  const auto [change, servers] = kv::member_request(call);
  const uint64_t named = NodeBits::of(servers).bits;
  const NodeBits members{change == kv::MemberChange::join ? ring.members.bits | named
                                                          : ring.members.bits & ~named};
  if (members == ring.members) {
    if (settled) finish_action(ctx);
  } else if (!settled || members.count() < ctx.config().n) {
    finish_action(ctx, {.status = "refused"});
  } else {
    change_to(members, ctx);
  }
}

void Operator::change_to(NodeBits members, Ctx& ctx) {
  ring.before = ring.members;
  ring.members = members;
  ++ring.number;
  settled = false;
  ctx.put(Area::ring, ring);
  ctx.fact(RingAnnounced{ring.number, ring.members});
  announce(ctx);
}

void Operator::announce(Ctx& ctx) {
  ctx.send(server, Announce{ring});
  server = NodeId((server.value + 1) % ctx.config().servers);
  ctx.set_timer(Timer::retry, kRetry);
}

void Operator::on(const Settled& answer, NodeId, Ctx& ctx) {
  if (settled || answer.ring != ring.number) return;
  settled = true;
  ctx.fact(RingSettled{ring.number});
  finish_action(ctx);
  ctx.cancel_timer(Timer::retry);
  wait(ctx);
}

}  // namespace ordain::ring_store
