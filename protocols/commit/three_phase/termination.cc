// The termination protocol (BHG 7.5): a site that has voted "yes" and hears nothing takes the
// coordinator's place. It asks how far all are, and goes on from there.
#include <algorithm>

#include "protocols/commit/three_phase/facts.h"
#include "protocols/commit/three_phase/server.h"

namespace ordain::three_phase {

using commit::InDoubt;
using commit::Party;

// A coordinator speaks at least once in a timeout, and what it says is on its way for less than
// another. Of those that are left the lowest loses its patience first, and the next hears of it
// before it loses its own.
void Server::wait_for_word(Txn txn, Ctx& ctx) {
  const Doubt& doubt = doubts.at(txn);
  const auto before =
      std::count_if(doubt.participants.begin(), doubt.participants.end(), [&](const Party& party) {
        return party.site < site.self && party.site != doubt.position.elected.leader;
      });
  ctx.set_timer(Timer::decision, ctx.config().timeout * (2 + before), txn.value);
}

void Server::lose_patience(Txn txn, Ctx& ctx) {
  const auto doubt = doubts.find(txn);
  if (doubt == doubts.end()) return;
  report_doubt(txn, ctx);
  if (doubt->second.absent) return ask_for_decision(txn, ctx);
  if (ctx.config().broken(Mutant::timeouts))  // uncertain: abort; pre-committed: commit
    return learn(txn, doubt->second.position.leaning, Reason::silent, ctx);
  take_over(txn, ctx);
}

void Server::report_doubt(Txn txn, Ctx& ctx) {
  Doubt& doubt = doubts.at(txn);
  if (doubt.told) return;
  doubt.told = true;
  ctx.fact(InDoubt{txn, doubt.position.elected.leader, site.locks.held_by(txn)});
}

void Server::take_over(Txn txn, Ctx& ctx) {
  const Doubt& doubt = doubts.at(txn);
  const Election last = doubt.position.elected;
  const Election election{last.number + 1, site.self};
  follow(txn, election, ctx);
  ctx.fact(TookOver{txn, last.leader, election.number});
  leads[txn] = {election, doubt.participants, Phase::states, {}, 0, {}, Outcome::abort};
  if (ctx.config().broken(Mutant::backup_aborts))
    return decide(txn, Outcome::abort, Reason::silent, ctx);
  ask_all(txn, Phase::states, Payload::make(StateRequest{txn, election}), ctx);
}

void Server::handle(const StateRequest& request, NodeId coordinator, Ctx& ctx) {
  if (!heeds(request.txn, request.election, ctx)) return;
  ctx.send(coordinator, StateReport{request.txn, doubts.at(request.txn).position});
}

void Server::handle(const StateReport& report, NodeId from, Ctx& ctx) {
  Lead* lead = awaiting(report.txn, Phase::states, report.position.elected);
  if (lead == nullptr) return;
  if (lead->furthest.attempt < report.position.attempt) lead->furthest = report.position;
  count(report.txn, from, ctx);
}

// TR1 and TR2 are not here: a site that knows the decision answers with it.
//
// TR3  all are uncertain: nobody can have committed, so abort
// TR4  some are pre-committed: another may have committed, and crashed. So commit; but first bring
//      the others there, or a crash of this site would leave them with TR3
//
// A quorum decides as the latest attempt did, if there was one. It gets ready to abort, too, lest a
// few that are pre-committed should find a quorum later (Keidar and Dolev, 1998).
void Server::judge(Txn txn, Ctx& ctx) {
  const Outcome outcome = leads.at(txn).furthest.leaning;
  const bool quorum = ctx.config().termination == Termination::quorum;
  const bool at_once =
      (outcome == Outcome::abort && !quorum) || ctx.config().broken(Mutant::termination_wrong);
  if (!at_once) return pre_decide(txn, outcome, ctx);
  decide(txn, outcome, outcome == Outcome::commit ? Reason::none : Reason::silent, ctx);
}

void Server::handle(const Superseded& message, NodeId, Ctx& ctx) {
  if (leads.count(message.txn) > 0 && doubts.count(message.txn) > 0)
    follow(message.txn, message.election, ctx);
}

}  // namespace ordain::three_phase
