// Taking over: a leader finishes all instances of a transaction by a ballot above 0 (Gray and
// Lamport, 4.2). Anybody may do so at any time, several at once, too: that costs time, never
// agreement.
#include <algorithm>

#include "protocols/commit/paxos/facts.h"
#include "protocols/commit/paxos/server.h"

namespace ordain::paxos_commit {

using commit::find;
using commit::InDoubt;
using commit::Party;

// The coordinator first, then the participants in their order: each waits for longer than the one
// before it, and after each attempt for longer than before. So in the end somebody has enough time.
void Server::wait_for_decision(Txn txn, const Roster& roster, Ctx& ctx) {
  const auto mine = takeovers.find(txn);
  int64_t steps = mine == takeovers.end() ? 0 : mine->second.attempts;
  if (site.self != roster.coordinator) {
    const Party* self = find(roster.participants, site.self);
    steps += 1 + (self - roster.participants.data());
  }
  const Duration timeout = ctx.config().decision_timeout;
  ctx.set_timer(Timer::decision, timeout + timeout / 2 * steps, txn.value);
}

void Server::take_over(Txn txn, Ctx& ctx) {
  const auto doubt = doubts.find(txn);
  const auto tally = tallies.find(txn);
  if (doubt != doubts.end()) {
    const Roster& roster = doubt->second.roster;
    if (!doubt->second.told) ctx.fact(InDoubt{txn, roster.coordinator, site.locks.held_by(txn)});
    doubt->second.told = true;
    lead(txn, roster, ctx);
  } else if (tally != tallies.end() && tally->second.standing == Standing::uncertain) {
    lead(txn, {site.self, tally->second.participants}, ctx);
  }
}

// Phase 1a.
void Server::lead(Txn txn, const Roster& roster, Ctx& ctx) {
  const Ballot ballot{++round, site.self, site.incarnation};
  const uint32_t attempts = takeovers[txn].attempts + 1;
  takeovers[txn] = {roster, ballot, attempts, {}, {}, {}, {}, {}};
  ctx.fact(BallotBegun{txn, ballot.round, ballot.leader, roster.coordinator});
  send_to_acceptors(Payload::make(Claim{txn, roster, ballot}), roster.coordinator,
                    ctx.config().acceptors(), ctx);
  wait_for_decision(txn, roster, ctx);
}

// What was accepted in the highest ballot counts. Above 0 that is about all instances; in ballot 0
// each acceptor may know of other votes.
void Server::handle(const Promise& promise, NodeId acceptor, Ctx& ctx) {
  const auto found = takeovers.find(promise.txn);
  if (found == takeovers.end() || found->second.ballot != promise.ballot) return;
  Takeover& mine = found->second;
  const uint32_t quorum = ctx.config().quorum();
  if (mine.promised.count() >= quorum) return;  // it has proposed
  mine.promised.add(acceptor);
  if (promise.accepted > mine.highest) mine.votes.clear();
  mine.highest = std::max(mine.highest, promise.accepted);
  if (promise.accepted == mine.highest)
    mine.votes.insert(promise.votes.begin(), promise.votes.end());
  if (mine.promised.count() == quorum) propose(promise.txn, ctx);
}

// Phase 2a. Where nothing was accepted "prepared" cannot have been chosen, and nobody but the
// participant may propose it.
void Server::propose(Txn txn, Ctx& ctx) {
  Takeover& mine = takeovers.at(txn);
  const Vote free = ctx.config().broken(Mutant::free_means_commit) ? Vote::yes : Vote::no;
  for (const Party& party : mine.roster.participants) {
    if (mine.votes.emplace(party.site, free).second) mine.silent.add(party.site);
  }
  send_to_acceptors(Payload::make(Proposal{txn, mine.roster, mine.ballot, mine.votes}),
                    mine.roster.coordinator, ctx.config().acceptors(), ctx);
}

void Server::handle(const Acceptance& message, NodeId acceptor, Ctx& ctx) {
  if (message.ballot.round == 0) return count_votes(message, acceptor, ctx);
  const auto found = takeovers.find(message.txn);
  if (found == takeovers.end() || found->second.ballot != message.ballot) return;
  NodeBits& accepted = found->second.accepted;
  if (accepted.add(acceptor) && accepted.count() == ctx.config().quorum())
    announce(message.txn, ctx);
}

// To itself as well: it ends its own doubt like everybody else.
void Server::announce(Txn txn, Ctx& ctx) {
  const Takeover& mine = takeovers.at(txn);
  const Outcome outcome = outcome_of(mine.votes, ctx.config());
  ctx.fact(Chosen{txn, mine.ballot.round, mine.ballot.leader, outcome, mine.silent});
  const Payload decision = Payload::make(Decision{txn, outcome});
  for (const Party& party : mine.roster.participants) ctx.send_payload(party.site, decision);
  if (find(mine.roster.participants, mine.roster.coordinator) == nullptr)
    ctx.send_payload(mine.roster.coordinator, decision);
}

// Its next ballot will be higher.
void Server::handle(const Refusal& refusal, NodeId, Ctx&) {
  round = std::max(round, refusal.round);
}

}  // namespace ordain::paxos_commit
