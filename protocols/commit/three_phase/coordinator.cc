// BHG 7.5, the coordinator's algorithm. A site that takes over (termination.cc) goes on from where
// it finds the others.
#include "protocols/commit/three_phase/facts.h"
#include "protocols/commit/three_phase/server.h"
#include "sim/base/quirks/protocols.h"

namespace ordain::three_phase {

using commit::find;
using commit::Party;
using commit::Suspected;
using commit::VotesRequested;

namespace {

// Whether nobody needs to be waited for any more.
bool has_heard_enough(const Lead& lead, Termination termination) {
  if (lead.phase == Phase::votes || termination == Termination::all) return lead.awaited.empty();
  return lead.answers * 2 > lead.participants.size();
}

}  // namespace

void Server::handle(const commit::Executed& message, NodeId from, Ctx& ctx) {
  if (!site.executed(message, from, ctx)) return;
  const Txn txn = message.txn;
  if (!site.may_vote(txn)) {
    // An older transaction can wound the coordinator's own part in the step that completes it.
    const bool retries = site.may_vote(Txn(txn.value + 1)) &&
                         !ctx.config().rules.has(quirk::wounded_coordinator_drops_request);
    if (retries) return site.give_up(txn, Reason::in_the_way, ctx);
    return site.answer(txn, Outcome::abort, Reason::done_before, ctx);
  }
  Parties participants = site.coordinated.at(txn).done;
  if (find(participants, site.self) == nullptr) {  // it votes, too, with nothing to carry out
    participants.push_back({site.self, site.incarnation});
    site.shares[txn] = {site.self, {}, 0, true, {}, false};
  }
  leads[txn] = {{0, site.self}, participants, Phase::votes, {}, 0, {}, Outcome::commit};
  ctx.fact(VotesRequested{txn, commit::sites_of(participants)});
  ask_all(txn, Phase::votes, Payload::make(VoteRequest{txn, participants}), ctx);
}

void Server::handle(const VoteCast& message, NodeId from, Ctx& ctx) {
  const Txn txn = message.txn;
  if (awaiting(txn, Phase::votes, {0, site.self}) == nullptr) return;
  if (message.vote == Vote::no) return decide(txn, Outcome::abort, Reason::forgotten, ctx);
  count(txn, from, ctx);
}

void Server::handle(const Acknowledged& message, NodeId from, Ctx& ctx) {
  if (awaiting(message.txn, Phase::acknowledgements, message.election) != nullptr)
    count(message.txn, from, ctx);
}

// The transaction, if the site leads it by this election and waits for such answers.
Lead* Server::awaiting(Txn txn, Phase phase, const Election& election) {
  const auto found = leads.find(txn);
  const bool waits =
      found != leads.end() && found->second.phase == phase && found->second.election == election;
  return waits ? &found->second : nullptr;
}

void Server::ask_all(Txn txn, Phase phase, const Payload& question, Ctx& ctx) {
  Lead& lead = leads.at(txn);
  lead.phase = phase;
  lead.answers = 0;
  for (const Party& party : lead.participants) {
    lead.awaited.insert(party.site);
    ctx.send_payload(party.site, question);
  }
  ctx.set_timer(Timer::votes, ctx.config().timeout, txn.value);
}

void Server::count(Txn txn, NodeId from, Ctx& ctx) {
  Lead& lead = leads.at(txn);
  if (lead.awaited.erase(from) == 0) return;  // a copy
  ++lead.answers;
  if (has_heard_enough(lead, ctx.config().termination)) go_on(txn, ctx);
}

void Server::go_on(Txn txn, Ctx& ctx) {
  const Lead& lead = leads.at(txn);
  switch (lead.phase) {
    case Phase::votes:
      return pre_decide(txn, Outcome::commit, ctx);
    case Phase::states:
      return judge(txn, ctx);
    case Phase::acknowledgements: {
      const bool commits = lead.outcome == Outcome::commit;
      return decide(txn, lead.outcome, commits ? Reason::none : Reason::silent, ctx);
    }
  }
}

void Server::pre_decide(Txn txn, Outcome outcome, Ctx& ctx) {
  Lead& lead = leads.at(txn);
  lead.outcome = outcome;
  const PreDecision message{txn, lead.election, outcome};
  ask_all(txn, Phase::acknowledgements, Payload::make(message), ctx);
}

// Before PRE-COMMIT the coordinator may still abort. After it, who is silent has crashed, and will
// ask when it is back; unless a quorum is to decide, for which these were too few. Then the site
// waits, like all others, until somebody takes over.
void Server::give_up_waiting(Txn txn, Ctx& ctx) {
  const auto lead = leads.find(txn);
  if (lead == leads.end()) return;
  for (const NodeId silent : lead->second.awaited) ctx.fact(Suspected{txn, silent});
  const Phase phase = lead->second.phase;
  const bool turns_back =
      lead->second.election.number == 0 && ctx.config().broken(Mutant::coord_abort_in_precommit);
  const bool aborts = phase == Phase::votes || (phase == Phase::acknowledgements && turns_back);
  if (aborts) return decide(txn, Outcome::abort, Reason::silent, ctx);
  if (ctx.config().termination == Termination::all) return go_on(txn, ctx);
  leads.erase(lead);
}

void Server::decide(Txn txn, Outcome outcome, Reason reason, Ctx& ctx) {
  const Lead lead = leads.at(txn);
  end(txn, outcome, reason, ctx);
  if (lead.election.number > 0) ctx.fact(Terminated{txn, outcome});
  const Payload decision = Payload::make(Decision{txn, outcome});
  for (const Party& party : lead.participants) {
    if (party.site != site.self) ctx.send_payload(party.site, decision);
  }
}

}  // namespace ordain::three_phase
