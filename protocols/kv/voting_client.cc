#include "protocols/kv/voting_client.h"

#include <algorithm>

namespace ordain::kv {

template <class Handler>
void VotingClient::run_client(Ctx& ctx, const Handler& handler) {
  EffectList asked;
  CtxSource source = ctx.source();
  source.effects = &asked;
  Client::Ctx inner(source, ctx.config());
  handler(inner);
  carry_out(asked, ctx);
}

void VotingClient::carry_out(const EffectList& asked, Ctx& ctx) {
  for (const Effect& effect : asked.effects) {
    effect.payload.is<Request>() ? send(effect.payload.as<Request>(), ctx)
                                 : ctx.relay(effect, asked);
  }
  std::erase_if(replies, [&](const auto& entry) { return lane_of(entry.first) == nullptr; });
}

void VotingClient::send(const Request& request, Ctx& ctx) {
  const bool is_first = replies.try_emplace(request.command.sequence).second;
  const Lane* lane = lane_of(request.command.sequence);
  if (is_first && lane != nullptr && lane->addressee.valid()) {
    ctx.send(lane->addressee, ctx.sign(request));
  } else if (is_first && ctx.config().first == FirstAttempt::leader && ctx.config().attempts > 1) {
    // Without a retry, it would never learn that the leader has failed.
    ctx.send(leader, ctx.sign(request));
  } else {
    ctx.broadcast(ctx.sign(request));
  }
}

const Lane* VotingClient::lane_of(uint64_t sequence) const {
  for (const Lane& lane : client.lanes) {
    if (lane.command.sequence == sequence) return &lane;
  }
  return client.caring.command.sequence == sequence ? &client.caring : nullptr;
}

VotingClient VotingClient::recover(const Config& config, NodeId id, const Durable& disk) {
  VotingClient out(config, id);
  out.client = Client::recover(config, id, disk);
  return out;
}

void VotingClient::on(const Reply& reply, NodeId from, Ctx& ctx) {
  const auto waiting = replies.find(reply.sequence);
  if (waiting == replies.end() || from.value >= ctx.servers()) return;
  std::map<NodeId, Result>& results = waiting->second;
  results[from] = reply.result;
  const uint64_t digest = hash_of(reply.result);
  std::vector<NodeId> equal;
  for (const auto& [server, result] : results) {
    if (hash_of(result) == digest) equal.push_back(server);
  }
  const size_t shown = matching.servers.size();
  if (shown < matching.needed && shown < equal.size()) matching.servers = equal;
  if (equal.size() <= ctx.config().faulty) return;
  if (reply.leader.value < ctx.servers()) leader = reply.leader;  // a wrong one costs a timeout
  run_client(ctx, [&](Client::Ctx& inner) { client.on(reply, from, inner); });
  if (replies.contains(reply.sequence)) matching.servers.clear();  // as after a redirect
}

void VotingClient::on_start(Ctx& ctx) {
  run_client(ctx, [&](Client::Ctx& inner) { client.on_start(inner); });
}

void VotingClient::on_timer(Timer timer, uint64_t lane, Ctx& ctx) {
  run_client(ctx, [&](Client::Ctx& inner) { client.on_timer(timer, lane, inner); });
}

void VotingClient::on_liveness_phase(Ctx& ctx) {
  run_client(ctx, [&](Client::Ctx& inner) { client.on_liveness_phase(inner); });
}

void VotingClient::on_action(const ActionCall& call, Ctx& ctx) {
  matching = {{}, ctx.config().faulty + 1};
  run_client(ctx, [&](Client::Ctx& inner) { client.on_action(call, inner); });
}

void VotingClient::on_action_timeout(Ctx& ctx) {
  run_client(ctx, [&](Client::Ctx& inner) { client.on_action_timeout(inner); });
}

}  // namespace ordain::kv
