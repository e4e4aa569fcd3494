// Learning the chosen value (2.3).
#include <algorithm>

#include "protocols/paxos/synod/server.h"

namespace ordain::paxos {

// Choosing a value takes the votes of a majority in one ballot (2.2): acceptances of different
// ballots do not add up, even of one value.
void Server::handle(const Acceptance& acceptance, NodeId from, Ctx& ctx) {
  const auto& config = ctx.config();
  if (!config.learns(self)) return;
  const Vote& vote = acceptance.vote;
  proposer.met = std::max(proposer.met, vote.ballot);
  const bool news = learner.learned == kNoValue;
  const auto voters = learner.count(vote, from, config.counting());
  if (!voters) return;
  if (news) {
    ctx.fact(Learned{vote.value, vote.ballot, *voters});
    ctx.cancel_timer(Timer::query);
  }
  rest(ctx);
  answer_clients(ctx);
}

void Server::answer_clients(Ctx& ctx) {
  for (NodeId client : clients) ctx.send(client, Decided{learner.learned});
  clients.clear();
}

// A learner may have missed the votes that chose a value, so it queries the acceptors. Acceptors of
// different ballots may never add up to a quorum; then a new proposal settles the question.
void Server::query(Ctx& ctx) {
  const auto& config = ctx.config();
  if (learner.learned != kNoValue || !config.learns(self)) return;
  const bool stuck = learner.counted > 0 && learner.counted == counted_before;
  if (stuck && proposer.phase == ProposerPhase::idle && may_propose(config)) begin_ballot(ctx);
  if (stuck && !may_propose(config)) {  // it asks the proposers in turn
    const NodeId proposer_asked(static_cast<uint32_t>(queries % config.proposer_count()));
    ctx.send(proposer_asked, Propose{kNoValue, self});
  }
  counted_before = learner.counted;
  send_to_acceptors(Query{++queries}, config, ctx);
  ctx.set_timer(Timer::query, config.query);
}

}  // namespace ordain::paxos
