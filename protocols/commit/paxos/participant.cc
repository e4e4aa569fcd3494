// A participant proposes in its own instance, by ballot 0: nobody has to promise it anything first
// (Gray and Lamport, 4.2).
#include "protocols/commit/paxos/server.h"

namespace ordain::paxos_commit {

using commit::Decided;
using commit::DoubtEnded;
using commit::EndedRecord;
using commit::find;
using commit::Party;
using commit::PreparedRecord;
using commit::Voted;

// It proposes one value for good. What it has forgotten in a crash it may have said already, if it
// only read: so another life than the one that did the work says nothing, and leaves its instance
// to whoever takes over.
void Server::handle(const Prepare& request, NodeId coordinator, Ctx& ctx) {
  const Txn txn = request.txn;
  const Roster roster{coordinator, request.participants};
  if (doubts.count(txn) > 0) return vote(txn, roster, Vote::yes, Reason::none, ctx);
  const Party* self = find(request.participants, site.self);
  const bool same_life = self != nullptr && self->incarnation == site.incarnation;
  if (!same_life || site.standing_of(txn)) return;
  const Reason objection = site.objection();
  const Vote able = site.prepare(txn, self->incarnation, ctx);
  if (able == Vote::yes) {
    const Payload& writes = site.shares.at(txn).writes;
    log.force(PreparedRecord{txn, coordinator, request.participants, writes}, ctx);
    doubts[txn] = {roster, ctx.now(), false};
    wait_for_decision(txn, roster, ctx);
  }
  vote(txn, roster, able, objection, ctx);
  if (able == Vote::no) ctx.fact(Decided{txn, Outcome::abort, Reason::forgotten});
  if (able != Vote::yes)  // it has no part in what follows
    site.finish(txn, able == Vote::no ? Outcome::abort : Outcome::commit, ctx);
}

// To as many acceptors as it takes; the others are asked only if one of these is silent.
void Server::vote(Txn txn, const Roster& roster, Vote vote, Reason objection, Ctx& ctx) {
  ctx.fact(Voted{txn, vote, vote == Vote::no ? objection : Reason::none});
  send_to_acceptors(Payload::make(VoteCast{txn, roster, vote}), roster.coordinator,
                    ctx.config().quorum(), ctx);
}

// From the coordinator, or from whoever has taken over: then it is news to the coordinator, too.
void Server::handle(const Decision& decision, NodeId from, Ctx& ctx) {
  const Txn txn = decision.txn;
  takeovers.erase(txn);
  const auto tally = tallies.find(txn);
  if (tally != tallies.end() && tally->second.standing == Standing::uncertain)
    decide(txn, decision.outcome, Reason::silent, ctx);
  const auto doubt = doubts.find(txn);
  const NodeId coordinator = doubt == doubts.end() ? from : doubt->second.roster.coordinator;
  if (doubt != doubts.end()) {
    end_doubt(txn, decision.outcome, ctx);
  } else if (decision.outcome == Outcome::abort && !site.standing_of(txn)) {
    ctx.fact(Decided{txn, Outcome::abort, Reason::none});  // told before it was asked to vote
    site.finish(txn, Outcome::abort, ctx);
  }
  if (decision.outcome == Outcome::commit) ctx.send(coordinator, Acknowledged{txn});
}

// The acceptors remember an abort for it.
void Server::end_doubt(Txn txn, Outcome outcome, Ctx& ctx) {
  const Doubt doubt = doubts.at(txn);
  doubts.erase(txn);
  ctx.cancel_timer(Timer::decision, txn.value);
  const EndedRecord record{txn, outcome};
  outcome == Outcome::commit ? log.force(record, ctx) : log.write(record, ctx);
  ctx.fact(Decided{txn, outcome, Reason::none});
  if (doubt.told) ctx.fact(DoubtEnded{txn, outcome, ctx.now() - doubt.since});
  site.finish(txn, outcome, ctx);
}

}  // namespace ordain::paxos_commit
