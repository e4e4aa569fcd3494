#include "server.h"

#include <algorithm>

namespace app {

Server Server::recover(const Config& config, NodeId self, const ordain::Durable& disk) {
  Server server(config, self);
  if (config.broken(Mutant::forgets_disk)) return server;
  if (const auto* saved = disk.find<Acceptor>(Area::acceptor)) server.acceptor = *saved;
  return server;
}

void Server::on(const kv::Request& request, NodeId /*from*/, Ctx& ctx) {
  waiting.push_back(request.command);
  if (phase == Phase::idle) start_ballot(ctx);
}

// The ballot is persisted before it is sent, so a restarted server never uses it again.
void Server::start_ballot(Ctx& ctx) {
  ballot = {std::max(acceptor.promised.round, highest_round) + 1, ctx.self()};
  acceptor.promised = ballot;
  proposal = acceptor.accepted;
  enter(Phase::preparing, ctx);
  ctx.put(Area::acceptor, acceptor);
  ctx.send_to_all(Prepare{ballot});
}

void Server::on(const Prepare& prepare, NodeId from, Ctx& ctx) {
  if (prepare.ballot < acceptor.promised) return ctx.send(from, Reject{acceptor.promised});
  acceptor.promised = prepare.ballot;
  ctx.put(Area::acceptor, acceptor);
  ctx.send(from, Promise{prepare.ballot, acceptor.accepted});  // waits until the write is durable
}

void Server::on(const Promise& promise, NodeId from, Ctx& ctx) {
  if (phase != Phase::preparing || promise.ballot != ballot) return;
  if (promise.accepted.ballot > proposal.ballot) proposal = promise.accepted;
  if (!completes_majority(from, ctx)) return;
  // The store's sessions skip a command that it has already executed.
  for (const kv::Command& command : waiting) proposal.store.apply(command);
  proposal.ballot = ballot;
  ++proposal.version;
  enter(Phase::accepting, ctx);
  ctx.send_to_all(Accept{proposal});
}

void Server::on(const Accept& accept, NodeId from, Ctx& ctx) {
  if (accept.proposal.ballot < acceptor.promised) return ctx.send(from, Reject{acceptor.promised});
  acceptor.promised = accept.proposal.ballot;
  acceptor.accepted = accept.proposal;
  ctx.put(Area::acceptor, acceptor);
  ctx.send(from, Accepted{accept.proposal.ballot});
}

void Server::on(const Accepted& accepted, NodeId from, Ctx& ctx) {
  if (phase != Phase::accepting || accepted.ballot != ballot) return;
  if (!completes_majority(from, ctx)) return;
  ctx.fact(Committed{proposal.version, ballot.round});
  std::erase_if(waiting, [&](const kv::Command& command) {
    const kv::Result* result = proposal.store.answered(command.client, command.sequence);
    if (result != nullptr) ctx.send(command.client, kv::Reply{command.sequence, *result, {}});
    return result != nullptr;
  });
  if (!waiting.empty()) return start_ballot(ctx);
  phase = Phase::idle;
  ctx.cancel_timer(Timer::retry);
}

void Server::on(const Reject& reject, NodeId /*from*/, Ctx& /*ctx*/) {
  highest_round = std::max(highest_round, reject.promised.round);
}

void Server::on_timer(Timer /*timer*/, Ctx& ctx) { start_ballot(ctx); }

// The timeout is random, so that competing proposers do not preempt each other forever.
void Server::enter(Phase next, Ctx& ctx) {
  phase = next;
  votes = {};
  const Config& config = ctx.config();
  ctx.set_timer(Timer::retry, ctx.pick(Pick::retry_after, config.retry_low, config.retry_high));
}

bool Server::completes_majority(NodeId voter, const Ctx& ctx) {
  votes.add(voter);
  return votes.count() > ctx.servers() / 2;
}

}  // namespace app
