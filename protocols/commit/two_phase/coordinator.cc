// BHG Figure 7-3, the coordinator's algorithm, with the presumptions of Mohan, Lindsay and
// Obermarck.
#include <algorithm>

#include "protocols/commit/two_phase/server.h"

namespace ordain::two_phase {

using commit::Decided;
using commit::Party;
using commit::Suspected;
using commit::VotesRequested;

void Server::handle(const commit::Executed& message, NodeId from, Ctx& ctx) {
  if (!site.executed(message, from, ctx)) return;
  ask_for_votes(message.txn, site.coordinated.at(message.txn).done, {}, ctx);
}

void Server::ask_for_votes(Txn txn, const Parties& participants, LocalTime at, Ctx& ctx) {
  Ballot& ballot = ballots[txn];
  ballot.participants = participants;
  for (const Party& party : participants) ballot.awaited.insert(party.site);
  const bool writes = std::any_of(participants.begin(), participants.end(),
                                  [](const Party& party) { return party.writes; });
  const bool collects = writes && ctx.config().presumption == Presumption::commit &&
                        !ctx.config().broken(Mutant::presumed_commit_no_collect);
  if (collects) log.force(CollectingRecord{txn, participants}, ctx);
  ctx.fact(VotesRequested{txn, commit::sites_of(participants)});
  const Payload request = Payload::make(Prepare{txn, participants, at});
  for (const Party& party : participants) ctx.send_payload(party.site, request);
  ctx.set_timer(Timer::votes, ctx.config().vote_timeout, txn.value);
}

void Server::handle(const VoteCast& message, NodeId from, Ctx& ctx) {
  const auto found = ballots.find(message.txn);
  if (found == ballots.end() || found->second.standing != Standing::uncertain) {
    if (message.vote == Vote::yes) tell_presumed(message.txn, from, ctx);  // too late
    return;
  }
  Ballot& ballot = found->second;
  if (ballot.awaited.erase(from) == 0) return;
  if (message.vote == Vote::no) return decide(message.txn, Outcome::abort, Reason::forgotten, ctx);
  if (message.vote == Vote::yes) ballot.yes.insert(from);
  if (ballot.awaited.empty()) decide(message.txn, Outcome::commit, Reason::none, ctx);
}

void Server::give_up_waiting(Txn txn, Ctx& ctx) {
  const auto found = ballots.find(txn);
  if (found == ballots.end() || found->second.standing != Standing::uncertain) return;
  for (const NodeId silent : found->second.awaited) ctx.fact(Suspected{txn, silent});
  const bool means_yes = ctx.config().broken(Mutant::timeout_means_yes);
  decide(txn, means_yes ? Outcome::commit : Outcome::abort, Reason::silent, ctx);
}

// Whoever has voted "yes" has to be told, and of an abort also those who may still be about to.
void Server::decide(Txn txn, Outcome outcome, Reason reason, Ctx& ctx) {
  Ballot& ballot = ballots.at(txn);
  const bool commits = outcome == Outcome::commit;
  ballot.standing = commits ? Standing::committed : Standing::aborted;
  ctx.cancel_timer(Timer::votes, txn.value);
  std::set<NodeId> told = std::move(ballot.yes);
  if (!commits) told.insert(ballot.awaited.begin(), ballot.awaited.end());
  write_decision(txn, outcome, told, ctx);
  ctx.fact(Decided{txn, outcome, reason});
  site.answer(txn, outcome, reason, ctx);
  ballot.awaited = std::move(told);
  tell(txn, ctx);
  const bool over = !acknowledges(outcome, ctx.config().presumption) || ballot.awaited.empty();
  if (over || ctx.config().broken(Mutant::forget_early)) ballots.erase(txn);
}

// A commit is always written, and nothing leaves the site before that is durable: it is the moment
// at which the transaction commits. An abort only where nobody would presume it.
void Server::write_decision(Txn txn, Outcome outcome, const std::set<NodeId>& told, Ctx& ctx) {
  if (told.empty()) return;  // everybody has only read
  const Presumption presumption = ctx.config().presumption;
  if (outcome == Outcome::abort && presumption == Presumption::abort) return;
  log.force(DecidedRecord{txn, outcome, {told.begin(), told.end()}}, ctx);
}

void Server::tell(Txn txn, Ctx& ctx) {
  const Ballot& ballot = ballots.at(txn);
  const Outcome outcome = ballot.standing == Standing::committed ? Outcome::commit : Outcome::abort;
  const Payload decision = Payload::make(Decision{txn, outcome});
  for (const NodeId participant : ballot.awaited) ctx.send_payload(participant, decision);
  if (acknowledges(outcome, ctx.config().presumption) && !ballot.awaited.empty())
    ctx.set_timer(Timer::repeat, ctx.config().repeat, txn.value);
}

// What a participant is told that asks for a transaction which nobody here remembers.
void Server::tell_presumed(Txn txn, NodeId participant, Ctx& ctx) {
  const auto known = ballots.find(txn);
  const bool is_voting = known != ballots.end() && known->second.standing == Standing::uncertain;
  if (is_voting && !ctx.config().broken(Mutant::presumes_while_voting)) return;
  const bool commits = known != ballots.end() ? known->second.standing == Standing::committed
                                              : ctx.config().presumption == Presumption::commit;
  ctx.send(participant, Decision{txn, commits ? Outcome::commit : Outcome::abort});
}

void Server::handle(const Acknowledged& message, NodeId from, Ctx& ctx) {
  const auto found = ballots.find(message.txn);
  if (found == ballots.end() || found->second.standing == Standing::uncertain) return;
  found->second.awaited.erase(from);
  if (!found->second.awaited.empty()) return;
  log.write(ForgottenRecord{message.txn}, ctx);
  ctx.cancel_timer(Timer::repeat, message.txn.value);
  ballots.erase(found);
}

}  // namespace ordain::two_phase
