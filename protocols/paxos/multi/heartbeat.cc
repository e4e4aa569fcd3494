// The leader shows that it is there, sends again what got lost, and holds its lease: PMMC 3 for the
// failure detector, "Paxos Made Live", 5.2 for the lease.
//
// The lease. An acceptor that answers a heartbeat promises, for `lease` on its own clock, to adopt
// no other server's ballot. The leader counts from when it sent that heartbeat, which was earlier,
// and gives away what two clocks may differ by: if each runs at most `drift_bound_ppm` too fast or
// too slow, then while the leader counts its lease as held by a quorum, no other quorum has
// promised anybody anything. What a crash makes an acceptor forget, it waits out.
#include <algorithm>

#include "protocols/paxos/multi/server.h"
#include "sim/base/quirks/protocols.h"

namespace ordain::multi_paxos {
// Somebody leads in `leader`, at least what was promised. A scout or leader of a lower ballot gives
// way.
void Server::follow(const Ballot& leader, Ctx& ctx) {
  if (role != Role::follower && leader > ballot) preempt(leader, ctx);
  leading = std::max(leading, leader);
  seen = std::max(seen, leader);
  doublings = 0;
  if (role == Role::follower) restart_election_timer(ctx);
}

// The timer of scouts and leaders.
void Server::beat(Ctx& ctx) {
  const auto& config = ctx.config();
  if (role == Role::follower) return;
  ctx.set_timer(Timer::heartbeat, config.heartbeat);
  if (role == Role::leader) send_heartbeats(ctx);
  // Leases to read may be over. Also, another server's decisions may have settled all open slots,
  // and then no Acceptance would make the leader continue.
  if (role == Role::leader &&
      (config.reads == Reads::local || !config.rules().has(quirk::catch_up_stalls_leader))) {
    execute_chosen(ctx);
    propose_more(ctx);
  }
  if (config.broken(Mutant::no_retransmit)) return;
  if (role == Role::leader) retransmit(ctx);
  if (!is_quorum_from(adopted, slot_out)) ask_for_promises(ctx);
}

void Server::send_heartbeats(Ctx& ctx) {
  ++round;
  const auto& config = ctx.config();
  if (config.reads == Reads::local) {
    send_heartbeats_to_readers(ctx);
  } else {
    ctx.broadcast(Heartbeat{ballot, slot_out - 1, round, ctx.config().clock(ctx)});
  }
  ctx.send(self, HeartbeatReply{ballot, round, ctx.config().clock(ctx)});
  if (config.leases()) give_lease(self, ctx);
}

void Server::on(const Heartbeat& heartbeat, NodeId from, Ctx& ctx) {
  if (heartbeat.ballot < promised) return ctx.send(from, Nack{promised});
  follow(heartbeat.ballot, ctx);
  learn_to(heartbeat.decided, heartbeat.ballot, ctx);
  if (slot_out <= heartbeat.decided) ctx.send(from, CatchUp{slot_out});
  const auto& config = ctx.config();
  if (lost || config.reads == Reads::log) return;
  if (config.leases()) {
    if (!may_give_lease(heartbeat.ballot, ctx)) return;
    give_lease(from, ctx);
  }
  if (heartbeat.may_read) take_read_lease(heartbeat, ctx);
  ctx.send(from, HeartbeatReply{heartbeat.ballot, heartbeat.round, heartbeat.sent,
                                ctx.config().clock(ctx)});
}

void Server::on(const HeartbeatReply& reply, NodeId from, Ctx& ctx) {
  if (role != Role::leader || reply.ballot != ballot) return;
  Pulse& pulse = pulses[from.value];
  if (reply.round <= pulse.round) return;
  pulse.round = reply.round;
  pulse.asked = reply.at;
  if (ctx.config().reads == Reads::local) {  // the read lease that this reply earns (readers.cc)
    pulse.reads_to =
        std::max(pulse.reads_to, ctx.config().clock(ctx) + ctx.config().longest_lease());
  }
  pulse.lease = ctx.config().broken(Mutant::lease_clock) ? ctx.config().clock(ctx) : reply.sent;
  if (!reads.empty()) confirm_reads(ctx);
  if (lease_held || !lease_holds(ctx)) return;
  lease_held = true;
  ctx.fact(LeaseAcquired{{ballot.round, self}});
}

void Server::give_lease(NodeId to, Ctx& ctx) {
  lease_given = true;
  lease_to = to;
  lease_until = ctx.config().clock(ctx) + ctx.config().lease;
}

// A new lease replaces the last one, which is safe only if no later leader holds that. A late
// heartbeat of an earlier leader therefore gets none; nor does any leader while a lease may run
// whose holder was forgotten in a crash.
bool Server::may_give_lease(const Ballot& leader, Ctx& ctx) const {
  const bool holder_unknown =
      lease_given && !lease_to.valid() && ctx.config().clock(ctx) < lease_until;
  return leader >= leading && !holder_unknown;
}

bool Server::lease_forbids(NodeId candidate, Ctx& ctx) const {
  if (ctx.config().broken(Mutant::lease_not_blocking)) return false;
  return lease_given && candidate != lease_to && ctx.config().clock(ctx) < lease_until;
}

// A quorum of those who decide on the slots to come has answered a heartbeat that is `fresh`.
template <class Fresh>
bool Server::quorum_of_pulses(Fresh fresh) const {
  Voters voters;
  for (uint32_t i = 0; i < pulses.size(); ++i) {
    if (pulses[i].round > 0 && fresh(pulses[i])) voters.add(NodeId(i));
  }
  return is_quorum_from(voters, slot_out);
}

bool Server::lease_holds(Ctx& ctx) const {
  const auto& config = ctx.config();
  if (!config.leases()) return false;
  const Duration safe = config.shortest_lease();
  return quorum_of_pulses([&](const Pulse& p) { return ctx.config().clock(ctx) < p.lease + safe; });
}

// Reads that came before a heartbeat which a quorum has answered: the leader was one when they
// came.
void Server::confirm_reads(Ctx& ctx) {
  while (!reads.empty()) {
    const UnconfirmedRead read = reads.front();
    if (!quorum_of_pulses([&](const Pulse& p) { return p.round >= read.round; })) return;
    ctx.fact(ReadConfirmed{read.slot, {ballot.round, self}, read.client, read.sequence});
    reply_to_client(read.client, read.sequence, read.result, ctx);
    reads.pop_front();
  }
}

}  // namespace ordain::multi_paxos
