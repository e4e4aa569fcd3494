// BHG Figure 7-3, the participant's algorithm, and the cooperative termination protocol, Figure
// 7-4.
#include "protocols/commit/two_phase/server.h"
#include "sim/base/quirks/protocols.h"

namespace ordain::two_phase {

using commit::Decided;
using commit::DoubtEnded;
using commit::EndedRecord;
using commit::find;
using commit::InDoubt;
using commit::Party;
using commit::PreparedRecord;
using commit::Voted;

void Server::handle(const Prepare& request, NodeId coordinator, Ctx& ctx) {
  const Txn txn = request.txn;
  if (doubts.count(txn) > 0) {  // a crash may have kept the promise and lost the word
    ctx.fact(Voted{txn, Vote::yes, Reason::none});
    return vote(txn, Vote::yes, coordinator, ctx);
  }
  if (site.standing_of(txn) == Standing::committed) return;  // a late copy
  if (ctx.config().broken(Mutant::reader_keeps_locks) &&
      site.standing_of(txn) == Standing::uncertain &&
      !ctx.config().rules.has(quirk::locking_reader_votes_twice)) {
    return;  // a late copy at a reader that still waits for the decision
  }
  const Party* self = find(request.participants, site.self);
  if (self == nullptr) return;
  const Reason objection = site.objection();
  const Vote able = site.prepare(txn, self->incarnation, ctx);
  if (able == Vote::yes) {
    commit::Share& share = site.shares.at(txn);
    share.at = request.at;
    log.force(PreparedRecord{txn, coordinator, request.participants, share.writes, share.at}, ctx);
    doubts[txn] = {coordinator, request.participants, ctx.now(), false};
    ctx.set_timer(Timer::decision, ctx.config().decision_timeout, txn.value);
  }
  ctx.fact(Voted{txn, able, able == Vote::no ? objection : Reason::none});
  vote(txn, able, coordinator, ctx);
  if (able == Vote::no && self->writes) ctx.fact(Decided{txn, Outcome::abort, Reason::forgotten});
  if (able == Vote::read_only && ctx.config().broken(Mutant::reader_keeps_locks)) return;
  if (able != Vote::yes)  // it has no part in what follows
    site.finish(txn, able == Vote::no ? Outcome::abort : Outcome::commit, ctx);
}

void Server::vote(Txn txn, Vote vote, NodeId coordinator, Ctx& ctx) {
  ctx.send(coordinator, VoteCast{txn, vote});
}

void Server::handle(const Decision& decision, NodeId from, Ctx& ctx) {
  const auto doubt = doubts.find(decision.txn);
  const bool waited = doubt != doubts.end();
  const NodeId coordinator = waited ? doubt->second.coordinator : from;
  if (waited) {
    end_doubt(decision.txn, decision.outcome, Reason::none, ctx);
  } else if (decision.outcome == Outcome::abort && !site.standing_of(decision.txn)) {
    site.finish(decision.txn, Outcome::abort, ctx);  // told before it was asked to vote
  }
  if (acknowledges(decision.outcome, ctx.config().presumption))
    ctx.send(coordinator, Acknowledged{decision.txn});
}

void Server::end_doubt(Txn txn, Outcome outcome, Reason reason, Ctx& ctx) {
  const Doubt doubt = doubts.at(txn);
  doubts.erase(txn);
  ctx.cancel_timer(Timer::decision, txn.value);
  const EndedRecord record{txn, outcome};
  acknowledges(outcome, ctx.config().presumption) ? log.force(record, ctx) : log.write(record, ctx);
  ctx.fact(Decided{txn, outcome, reason});
  if (doubt.told) ctx.fact(DoubtEnded{txn, outcome, ctx.now() - doubt.since});
  site.finish(txn, outcome, ctx);
}

// Nothing was heard of the decision: the participant is blocked until somebody can tell it.
void Server::ask_for_decision(Txn txn, Ctx& ctx) {
  const auto found = doubts.find(txn);
  if (found == doubts.end()) return;
  if (ctx.config().broken(Mutant::abort_after_prepared))
    return end_doubt(txn, Outcome::abort, Reason::silent, ctx);
  if (ctx.config().broken(Mutant::heuristic_commit))
    return end_doubt(txn, Outcome::commit, Reason::silent, ctx);
  Doubt& doubt = found->second;
  if (!doubt.told) ctx.fact(InDoubt{txn, doubt.coordinator, site.locks.held_by(txn)});
  doubt.told = true;
  if (ctx.config().broken(Mutant::no_resolution)) return;
  const Payload inquiry = Payload::make(Inquiry{txn, doubt.coordinator});
  ctx.send_payload(doubt.coordinator, inquiry);
  for (const Party& other : doubt.participants) {
    const bool asked = other.site == site.self || other.site == doubt.coordinator;
    const bool may_know = other.writes && !asked;  // a reader is not told
    if (ctx.config().cooperative && may_know) ctx.send_payload(other.site, inquiry);
  }
  ctx.set_timer(Timer::decision, ctx.config().decision_timeout, txn.value);
}

void Server::handle(const Inquiry& inquiry, NodeId from, Ctx& ctx) {
  inquiry.coordinator == site.self ? tell_presumed(inquiry.txn, from, ctx)
                                   : help(inquiry, from, ctx);
}

// Figure 7-4: a participant that has not voted can decide to abort by itself, and then knows the
// decision. That it did it must not forget.
void Server::help(const Inquiry& inquiry, NodeId from, Ctx& ctx) {
  const Txn txn = inquiry.txn;
  if (!site.standing_of(txn)) {
    log.force(EndedRecord{txn, Outcome::abort}, ctx);
    ctx.fact(Decided{txn, Outcome::abort, Reason::silent});
    site.finish(txn, Outcome::abort, ctx);
  }
  const std::optional<Standing> standing = site.standing_of(txn);
  if (standing == Standing::uncertain) return;
  ctx.send(from, Decision{txn, standing == Standing::committed ? Outcome::commit : Outcome::abort});
}

}  // namespace ordain::two_phase
