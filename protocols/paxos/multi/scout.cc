// Phase 1, for all slots at once ("Paxos Made Simple", section 3), and what makes and unmakes a
// leader: PMMC 2.3, Figure 7.
#include <algorithm>

#include "protocols/paxos/multi/server.h"

namespace ordain::multi_paxos {

// A ballot above all that were met: of the promise, which a restart keeps, and of leaders heard of.
// Its own promise counts like any other, once it is on disk.
void Server::spawn_scout(Ctx& ctx) {
  restart_election_timer(ctx);
  if (lost) return;
  // It may have become a member in a slot that it has missed. If all who know have retired, no
  // leader will ever tell it (scenarios/multi_paxos/heirs_unaware.json).
  if (!is_member(slot_out)) return ctx.broadcast(CatchUp{slot_out});
  if (lease_forbids(self, ctx)) return;
  role = Role::scout;
  ballot = paxos::next_ballot(std::max({promised, seen, ballot}), self);
  adopted = {};
  reported.clear();
  reported_to = 0;
  promised = ballot;
  save_acceptor(ctx);
  ctx.fact(ScoutSpawned{ballot.round, slot_out});
  ctx.fact(Promised{{ballot.round, self}});
  ctx.send(self, promise_for(ballot, slot_out));
  ask_for_promises(ctx);
  ctx.set_timer(Timer::heartbeat, ctx.config().heartbeat);
}

// Everybody who has not promised, again and again: phase 1a addresses every acceptor, and messages
// get lost.
void Server::ask_for_promises(Ctx& ctx) {
  const Payload prepare = Payload::make(Prepare{ballot, slot_out});
  for (uint32_t i = 0; i < ctx.servers(); ++i) {
    if (NodeId(i) != self && !adopted.has(NodeId(i))) ctx.send_payload(NodeId(i), prepare);
  }
}

// The ballot is adopted once a quorum has promised it. A leader goes on taking promises: a
// configuration that comes later needs a quorum of its own.
void Server::on(const Promise& promise, NodeId from, Ctx& ctx) {
  if (role == Role::follower || promise.ballot != ballot) return take_late_promise(promise, ctx);
  if (!is_of_this_life(promise.lives, from) || !adopted.add(from)) return;
  take_report(promise, ctx);
  if (role == Role::follower) return;  // it has resigned
  if (role == Role::leader) return propose_more(ctx);
  if (is_quorum_from(adopted, slot_out)) become_leader(ctx);
}

// A large promise may take longer on its link than its ballot lasts. Its decisions need not be sent
// twice, and the next ballot gets twice as long (PMMC 3: timeouts increase multiplicatively).
void Server::take_late_promise(const Promise& promise, Ctx& ctx) {
  constexpr size_t kManySlots = 32;
  constexpr uint32_t kMostDoublings = 6;
  if (promise.snapshot) install(promise.snapshot, ctx);
  if (promise.decided >= slot_out + kFewSlots) learn(promise.accepted, promise.decided, ctx);
  if (promise.accepted.size() < kManySlots || promise.ballot.round <= doubled_in) return;
  doublings = std::min(doublings + 1, kMostDoublings);
  doubled_in = ballot.round;
}

// What is decided is learnt at once. Of the rest, the pvalue of the highest ballot is kept for each
// slot: PMMC's pmax.
void Server::take_report(const Promise& promise, Ctx& ctx) {
  if (promise.snapshot) install(promise.snapshot, ctx);
  learn(promise.accepted, promise.decided, ctx);
  for (const Payload& pvalue : promise.accepted) {
    const auto& pv = pvalue.as<PValue>();
    if (pv.slot < slot_out || (role == Role::leader && pv.slot < slot_in)) continue;
    Payload& highest = reported[pv.slot];
    if (!highest || highest.as<PValue>().ballot < pv.ballot) highest = pvalue;
    reported_to = std::max(reported_to, pv.slot);
  }
}

// "Paxos Made Simple", section 3: the new leader proposes again what may have been chosen, fills
// the gaps between with no-ops, and then is free to propose its clients' commands.
void Server::become_leader(Ctx& ctx) {
  role = Role::leader;
  leading = ballot;
  doublings = 0;
  slot_in = slot_out;
  reported.erase(reported.begin(), reported.lower_bound(slot_out));
  pulses.assign(ctx.servers(), Pulse{});
  lease_held = false;
  expect_readers(ctx);
  ctx.fact(Elected{{ballot.round, self}, slot_out, reported.size(), adopted});
  ctx.cancel_timer(Timer::election);
  send_heartbeats(ctx);
  ctx.set_timer(Timer::heartbeat, ctx.config().heartbeat);
  propose_more(ctx);
}

// "(preempted, b)": a higher ballot is about. The commands under way may be decided yet, by others.
void Server::preempt(const Ballot& by, Ctx& ctx) {
  seen = std::max(seen, by);
  ctx.fact(Preempted{ballot.round, by.round, by.node, role == Role::leader});
  stand_down(ctx);
  restart_election_timer(ctx);
}

// Stops leading because another server has reported a decision that may differ from this leader's
// proposal. Followers execute what they accepted in the leader's ballot once the leader announces
// the slot as decided (learn_to), so it must not announce this one:
//   1. n1 leads ballot 1 and proposes A for slot 7. Only n2 accepts it.
//   2. n3 leads ballot 2 with n4 and n5, and has B chosen for slot 7.
//   3. A very late CatchUp of n1's reaches n3, which replies with the decision.
//   4. n1 announces in ballot 1 that slot 7 is decided, and n2 executes A.
// There may be no other leader, so the server waits only one heartbeat before it sends out a scout.
void Server::resign(uint64_t slot, Ctx& ctx) {
  ctx.fact(Resigned{ballot.round, slot});
  stand_down(ctx);
  ctx.set_timer(Timer::election, ctx.config().heartbeat);
}

void Server::stand_down(Ctx& ctx) {
  role = Role::follower;
  adopted = {};
  reported.clear();
  reported_to = 0;
  commanders.clear();
  waiting.clear();
  lease_held = false;
  // "Paxos Made Live", 5.4: what was begun under one mastership is not finished under another, not
  // even under one's own.
  if (!ctx.config().broken(Mutant::epoch_unchecked)) reads.clear();
  ctx.cancel_timer(Timer::heartbeat);
}

void Server::on(const Nack& nack, NodeId, Ctx& ctx) {
  if (role == Role::follower || nack.promised <= ballot) return;
  preempt(nack.promised, ctx);
}

}  // namespace ordain::multi_paxos
