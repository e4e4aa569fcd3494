// The acceptor: phases 1b and 2b (2.2), and its stable storage (2.5): a promise or a vote is on
// disk before anybody hears of it. The record stands before the message in the handler's effects,
// so the world sends it once the record is durable.
#include <algorithm>

#include "protocols/paxos/synod/server.h"

namespace ordain::paxos {

// P1a: only the promise of a higher ballot forbids a vote. A request that has been answered is
// answered again: the answer may have been lost.
void Server::handle(const Prepare& request, NodeId from, Ctx& ctx) {
  const auto& config = ctx.config();
  if (!config.accepts(self)) return;
  if (request.ballot < acceptor.promised) return refuse(request.ballot, Step::prepare, from, ctx);
  const bool raises = request.ballot > acceptor.promised;
  if (raises) {
    acceptor.promised = request.ballot;
    save_acceptor(ctx);
  }
  const Vote& vote = acceptor.vote;
  ctx.fact(Promised{request.ballot, vote.ballot, vote.value});
  ctx.send(from, Promise{request.ballot, vote});
  if (raises) outbid(request.ballot, ctx);
}

// Phase 2b: the acceptor votes for the proposal; only the promise of a higher ballot makes it
// refuse. Accepting promises too: without that,
//   1. n2 accepts 5 in ballot 3 without having been asked to prepare it;
//   2. it is asked to prepare ballot 2, and promises;
//   3. it accepts 7 in ballot 2, and forgets a vote for 5 that may have been the deciding one.
void Server::handle(const Accept& request, NodeId from, Ctx& ctx) {
  const auto& config = ctx.config();
  if (!config.accepts(self)) return;
  const bool below = request.ballot < acceptor.promised && !config.broken(Mutant::accept_nocheck);
  const bool unprepared =
      request.ballot > acceptor.promised && config.broken(Mutant::nack_higher_accept);
  if (below || unprepared) return refuse(request.ballot, Step::accept, from, ctx);
  const bool again = acceptor.vote.ballot == request.ballot && acceptor.vote.value == request.value;
  if (again) return tell_learners(ctx);  // 2b may have been lost
  acceptor.vote = {request.ballot, request.value, false};
  if (!config.broken(Mutant::accept_keeps_promise)) {
    acceptor.promised = std::max(acceptor.promised, request.ballot);
  }
  save_acceptor(ctx);
  ctx.fact(Accepted{request.ballot, request.value, false});
  tell_learners(ctx);
}

// The acceptor tells a proposer whose ballot is too low, instead of staying silent (2.2).
void Server::refuse(const Ballot& ballot, Step step, NodeId from, Ctx& ctx) {
  const Ballot& promised = acceptor.promised;
  ctx.fact(Refused{ballot, promised, step});
  ctx.send(from, Nack{ballot, promised});
}

void Server::handle(const Query&, NodeId learner_node, Ctx& ctx) {
  if (!ctx.config().accepts(self) || !acceptor.vote.ballot.valid()) return;
  ctx.send(learner_node, Acceptance{acceptor.vote});
}

void Server::save_acceptor(Ctx& ctx) {
  ctx.put(Area::acceptor, AcceptorRecord{acceptor.promised, acceptor.vote});
}

// Every learner is told of every vote (2.3). Every proposer is a learner, so the one that asked
// hears of it too.
void Server::tell_learners(Ctx& ctx) {
  const Payload acceptance = Payload::make(Acceptance{acceptor.vote});
  const uint32_t learners = ctx.config().learner_count();
  for (uint32_t i = 0; i < learners; ++i) ctx.send_payload(NodeId(i), acceptance);
}

}  // namespace ordain::paxos
