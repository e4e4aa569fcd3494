// BHG 7.5, the participant's algorithm, whoever leads: the coordinator, or a site that has taken
// over.
#include "protocols/commit/three_phase/facts.h"
#include "protocols/commit/three_phase/server.h"

namespace ordain::three_phase {

using commit::Decided;
using commit::DoubtEnded;
using commit::EndedRecord;
using commit::find;
using commit::Party;
using commit::PreparedRecord;
using commit::Voted;

// One that only reads votes "yes", with nothing to write: it, too, may have to take over.
void Server::handle(const VoteRequest& request, NodeId coordinator, Ctx& ctx) {
  const Txn txn = request.txn;
  if (const std::optional<Standing> standing = site.standing_of(txn)) {  // a copy, or too late
    if (standing == Standing::aborted) ctx.send(coordinator, VoteCast{txn, Vote::no});
    return;
  }
  const Party* self = find(request.participants, site.self);
  if (self == nullptr) return;
  const Reason objection = site.objection();
  const bool able = site.prepare(txn, self->incarnation, ctx) != Vote::no;
  const Vote vote = able ? Vote::yes : Vote::no;
  if (able) {
    log.force(PreparedRecord{txn, coordinator, request.participants, site.shares.at(txn).writes},
              ctx);
    const Position uncertain{{0, coordinator}, {}, Outcome::abort};
    doubts[txn] = {request.participants, uncertain, ctx.now(), false, false, {}};
    wait_for_word(txn, ctx);
  }
  ctx.fact(Voted{txn, vote, able ? Reason::none : objection});
  if (!able) learn(txn, Outcome::abort, Reason::forgotten, ctx);
  ctx.send(coordinator, VoteCast{txn, vote});
}

void Server::handle(const PreDecision& message, NodeId coordinator, Ctx& ctx) {
  const Txn txn = message.txn;
  if (!heeds(txn, message.election, ctx)) return;
  Position& position = doubts.at(txn).position;
  if (position.attempt != message.election) {
    position.attempt = message.election;
    position.leaning = message.outcome;
    write_position(txn, ctx);
    message.outcome == Outcome::commit ? ctx.fact(PreCommitted{txn, coordinator})
                                       : ctx.fact(PreAborted{txn, coordinator});
  }
  ctx.send(coordinator, Acknowledged{txn, message.election});
}

void Server::handle(const Decision& decision, NodeId, Ctx& ctx) {
  const std::optional<Standing> standing = site.standing_of(decision.txn);
  if (!standing || standing == Standing::uncertain)
    learn(decision.txn, decision.outcome, Reason::none, ctx);
}

void Server::follow(Txn txn, const Election& election, Ctx& ctx) {
  Position& position = doubts.at(txn).position;
  if (position.elected < election) {
    position.elected = election;
    write_position(txn, ctx);
    leads.erase(txn);
    ctx.cancel_timer(Timer::votes, txn.value);
  }
  wait_for_word(txn, ctx);
}

// Whether the site does as the leader of this election says. Who follows a new coordinator is deaf
// to those before it, but tells them: with `all` they would take its silence for a crash.
bool Server::heeds(Txn txn, const Election& election, Ctx& ctx) {
  if (tells_decision(txn, election.leader, ctx)) return false;
  const Doubt& doubt = doubts.at(txn);
  if (doubt.absent) {
    ctx.send(election.leader, Absent{txn});
  } else if (election < doubt.position.elected) {
    ctx.send(election.leader, Superseded{txn, doubt.position.elected});
  } else {
    follow(txn, election, ctx);
    return true;
  }
  return false;
}

// A site that has not voted decides by itself: to abort.
bool Server::tells_decision(Txn txn, NodeId to, Ctx& ctx) {
  if (!site.standing_of(txn)) learn(txn, Outcome::abort, Reason::silent, ctx);
  const std::optional<Standing> standing = site.standing_of(txn);
  if (standing == Standing::uncertain) return false;
  ctx.send(to, Decision{txn, standing == Standing::committed ? Outcome::commit : Outcome::abort});
  return true;
}

void Server::write_position(Txn txn, Ctx& ctx) {
  if (ctx.config().termination == Termination::quorum)
    log.force(PositionRecord{txn, doubts.at(txn).position}, ctx);
}

// Whoever leads tells the others.
void Server::learn(Txn txn, Outcome outcome, Reason reason, Ctx& ctx) {
  leads.count(txn) > 0 ? decide(txn, outcome, reason, ctx) : end(txn, outcome, reason, ctx);
}

// What the site has decided by itself (to commit, as it leads; to abort, as it has not voted) must
// be on its disk before anybody hears of it. The rest it could learn again from others.
void Server::end(Txn txn, Outcome outcome, Reason reason, Ctx& ctx) {
  const auto doubt = doubts.find(txn);
  const bool led = leads.erase(txn) > 0;
  const bool by_itself = doubt == doubts.end() || (led && outcome == Outcome::commit);
  const EndedRecord record{txn, outcome};
  by_itself ? log.force(record, ctx) : log.write(record, ctx);
  ctx.cancel_timer(Timer::votes, txn.value);
  ctx.cancel_timer(Timer::decision, txn.value);
  ctx.fact(Decided{txn, outcome, reason});
  if (doubt != doubts.end()) {
    if (doubt->second.told) ctx.fact(DoubtEnded{txn, outcome, ctx.now() - doubt->second.since});
    doubts.erase(doubt);
  }
  site.finish(txn, outcome, ctx);
  site.answer(txn, outcome, reason, ctx);
}

}  // namespace ordain::three_phase
