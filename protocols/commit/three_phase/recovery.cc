// After a crash (BHG 7.5, "Recovery"). With `all`, those that were left have gone on without the
// site, and what it knew is worth nothing: it asks until somebody can tell. Where everybody has
// crashed, a total failure, nobody can; but who had decided to commit would have it in its log.
#include "protocols/commit/three_phase/facts.h"
#include "protocols/commit/three_phase/server.h"
#include "sim/base/quirks/protocols.h"

namespace ordain::three_phase {

using commit::Party;

// With a quorum the site still has its say, and may have to take over.
void Server::ask_for_decision(Txn txn, Ctx& ctx) {
  const Doubt& doubt = doubts.at(txn);
  const Payload inquiry = Payload::make(Inquiry{txn});
  for (const Party& party : doubt.participants) {
    if (party.site != site.self) ctx.send_payload(party.site, inquiry);
  }
  if (!doubt.absent) return wait_for_word(txn, ctx);
  ctx.set_timer(Timer::decision, ctx.config().timeout, txn.value);
  end_if_all_absent(txn, ctx);
}

void Server::handle(const Inquiry& inquiry, NodeId from, Ctx& ctx) {
  if (tells_decision(inquiry.txn, from, ctx)) return;
  if (doubts.at(inquiry.txn).absent) ctx.send(from, Absent{inquiry.txn});
}

// A coordinator need not wait for the site; and who is absent as well takes note.
void Server::handle(const Absent& message, NodeId from, Ctx& ctx) {
  const auto lead = leads.find(message.txn);
  if (lead != leads.end() && lead->second.phase != Phase::votes)
    return count(message.txn, from, ctx);
  const auto doubt = doubts.find(message.txn);
  if (doubt == doubts.end() || !doubt->second.absent) return;
  doubt->second.also_absent.insert(from);
  end_if_all_absent(message.txn, ctx);
}

// Once absent, a site stays so until it hears of a decision: it does not matter that they have not
// all said it at the same time.
void Server::end_if_all_absent(Txn txn, Ctx& ctx) {
  const Doubt& doubt = doubts.at(txn);
  std::set<NodeId> absent = doubt.also_absent;
  absent.insert(ctx.config().rules.has(quirk::absent_site_counts_twice) ? kNoNode : site.self);
  if (absent.size() < doubt.participants.size()) return;
  ctx.fact(TotalFailure{txn});
  learn(txn, Outcome::abort, Reason::interrupted, ctx);
}

}  // namespace ordain::three_phase
