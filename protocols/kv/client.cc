#include "protocols/kv/client.h"

#include <algorithm>

namespace ordain::kv {
namespace {

NodeId next_to(NodeId server, const ClientConfig& config) {
  if (config.targets.empty()) return NodeId((server.value + 1) % config.servers);
  const auto next = std::upper_bound(config.targets.begin(), config.targets.end(), server);
  return next != config.targets.end() ? *next : config.targets.front();
}

NodeId first_server_of(NodeId client, const ClientConfig& config) {
  if (config.targets.empty()) return NodeId(client.value % config.servers);
  return config.targets[client.value % config.targets.size()];
}

bool servers_are_groups(const Ctx& ctx) {
  const CtxSource& source = ctx.source();
  return source.groups != nullptr && (*source.groups)[source.group].parties > 0;
}

}  // namespace

class Client::Link final : public DriverCtx {
 public:
  Link(Client& client, Client::Ctx& ctx)
      : DriverCtx(ctx, ctx.config()), client_(client), ctx_(ctx) {}

  void prepare() override {
    if (client_.needs_session(ctx_)) client_.care_for(Function::open_session, ctx_);
  }
  void perform(uint64_t lane) override { client_.issue(lane, ctx_); }
  void release(uint64_t lane) override { cancel_timer(Timer::retry, lane); }

 private:
  Client& client_;
  Client::Ctx& ctx_;
};

Client Client::recover(const Config& config, NodeId id, const Durable& disk) {
  Client client(config, id);
  client.read_incarnation(disk);
  return client;
}

void Client::encode(Encoder& out) const {
  for_each_field(*this, [&](std::string_view, const auto& field) { ordain::encode(out, field); });
}

void Client::on_start(Ctx& ctx) {
  server = first_server_of(self, ctx.config());
  Link link(*this, ctx);
  start(link);
}

void Client::on_liveness_phase(Ctx& ctx) {
  const Config& config = ctx.config();
  Link link(*this, ctx);
  begin_checks(link);
  if (config.backoff == 1 && config.timeout == timeout_of_check({}, config)) return;
  for (uint64_t i = 0; i < lanes.size(); ++i) {
    if (lanes[i].fresh != Fresh::due && lanes[i].fresh != Fresh::retry) continue;
    lanes[i].attempts = 1;
    wait(lanes[i], i, ctx);
  }
}

void Client::on_action(const ActionCall& call, Ctx& ctx) {
  Link link(*this, ctx);
  act(call, link);
}

void Client::on_action_timeout(Ctx& ctx) {
  if (is_acting()) give_up(0, ctx);
}

void Client::on(const Reply& reply, NodeId from, Ctx& ctx) {
  if (reply.sequence == 0) return;
  if (reply.sequence == caring.command.sequence) return hear_of_session(reply, from, ctx);
  const auto lane = std::find_if(lanes.begin(), lanes.end(), [&](const Lane& l) {
    return l.command.sequence == reply.sequence;
  });
  if (lane == lanes.end()) return;  // answered before, or given up
  answer(static_cast<uint64_t>(lane - lanes.begin()), reply, from, ctx);
}

void Client::answer(uint64_t lane, const Reply& reply, NodeId from, Ctx& ctx) {
  switch (reply.result.status) {
    case Status::ok:
      server = from;
      return complete(lane, OpPhase::ok, reply.result, ctx);
    case Status::aborted:
      if (static_cast<uint64_t>(reply.result.value) != lanes[lane].command.session) return;
      server = from;
      // The site speaks only for its current incarnation.
      if (lanes[lane].resent) return complete(lane, OpPhase::indeterminate, {}, ctx);
      [[fallthrough]];
    case Status::mismatch:
      server = from;
      return complete(lane, OpPhase::failed, reply.result, ctx);
    case Status::redirect:
      lanes[lane].checks.redirected = lanes[lane].checks.current.valid();
      return follow_hint(reply, from, lanes[lane], ctx);
    case Status::stale:  // an answer to an operation that is over, or from before a lost count
      if (is_issued(lanes[lane].fresh) || !persists(lanes[lane], ctx.config())) return;
      return complete(lane, OpPhase::indeterminate, {}, ctx);
    case Status::confirm:
      session = lanes[lane].command.session = static_cast<uint64_t>(reply.result.value);
      lanes[lane].resent = true;
      return ctx.send(from, Request{lanes[lane].command});
    case Status::session_expired:
      server = from;
      if (lanes[lane].command.session == session) lose_session(ctx);
      return complete(lane, OpPhase::indeterminate, {}, ctx);
  }
}

void Client::follow_hint(const Reply& reply, NodeId from, Lane& lane, Ctx& ctx) {
  if (!reply.leader.valid() || reply.leader == from || lane.followed) return;
  lane.followed = true;
  ask(reply.leader, lane, ctx);
}

void Client::on_timer(Timer timer, uint64_t lane, Ctx& ctx) {
  switch (timer) {
    case Timer::think: {
      Link link(*this, ctx);
      return invoke(lane, link);
    }
    case Timer::retry:
      return lane < lanes.size() ? try_again(lane, ctx) : ask_next(caring, lane, ctx);
    case Timer::keep_alive:
      return keep_alive(ctx);
  }
}

void Client::issue(uint64_t lane, Ctx& ctx) {
  const auto& config = ctx.config();
  Lane& asking = lanes[lane];
  if (asking.addressee.valid()) server = asking.addressee;
  if (asking.action == Function::none && !config.sticky && !checks_liveness())
    server = first_server_of(self, config);
  asking.server = server;
  ++asking.attempts;
  asking.command.floor = floor();
  if (!needs_session(ctx)) ask(server, asking, ctx);
  wait(asking, lane, ctx);
}

// With one attempt, the service may lack sessions: the check then retries with a new operation.
bool Client::persists(const Lane& lane, const Config& config) {
  if (config.attempts == 1) return false;
  return config.checks_whole_service ? lane.fresh != Fresh::none : is_issued(lane.fresh);
}

void Client::try_again(uint64_t lane, Ctx& ctx) {
  const auto& config = ctx.config();
  Lane& waiting = lanes[lane];
  if (waiting.command.sequence == 0) return;
  if (waiting.action != Function::none && waiting.fresh == Fresh::none) {
    if (config.attempts == 1) {
      // A transaction must stay with its coordinator. A replicated one ignores requests while it
      // has no leader, and recognises a duplicate.
      if (servers_are_groups(ctx)) ask(waiting.server, waiting, ctx);
      return wait(waiting, lane, ctx);
    }
  } else if (!persists(waiting, config) && waiting.attempts >= config.attempts) {
    return give_up(lane, ctx);
  }
  ++waiting.attempts;
  waiting.command.floor = floor();
  ask_next(waiting, lane, ctx);
}

void Client::give_up(uint64_t lane, Ctx& ctx) {
  server = next_to(lanes[lane].server, ctx.config());
  complete(lane, lanes[lane].sent ? OpPhase::indeterminate : OpPhase::failed, {}, ctx);
}

// The next try goes to the next server.
void Client::ask_next(Lane& lane, uint64_t number, Ctx& ctx) {
  const auto& config = ctx.config();
  if (lane.command.sequence == 0) return;
  lane.followed = false;
  if (!lane.addressee.valid() || lane.fresh != Fresh::none)
    lane.server = next_to(lane.server, config);
  const bool waits = number < lanes.size() && !lane.sent && needs_session(ctx);
  if (!waits) ask(lane.server, lane, ctx);
  wait(lane, number, ctx);
}

// A try's patience. Clients that back off do so by random parts of a growing time, lest they all
// come back at once (Brooker, "Exponential Backoff and Jitter", 2015: equal jitter).
void Client::wait(const Lane& lane, uint64_t number, Ctx& ctx) {
  const auto& config = ctx.config();
  if (number < lanes.size() ? lane.fresh != Fresh::none : checks_liveness()) {
    ctx.set_timer(Timer::retry, timeout_of_check(lane, config), number);
    return;
  }
  if (config.backoff == 1 || lane.attempts <= 1) {
    ctx.set_timer(Timer::retry, config.timeout, number);
    return;
  }
  Duration patience = config.timeout;
  for (uint32_t tries = 1; tries < lane.attempts && patience < config.max_timeout; ++tries) {
    patience = std::min(patience, config.max_timeout / config.backoff) * config.backoff;
  }
  ctx.set_timer(Timer::retry, ctx.pick(Pick::patience, patience / 2, patience), number);
}

// A command keeps the session that it was first sent under: under another one it might be executed
// again.
void Client::ask(NodeId to, Lane& lane, Ctx& ctx) {
  if (!lane.sent) lane.command.session = session;
  lane.sent = true;
  ctx.send(lane.checks.awaits_current() ? lane.checks.current : to, Request{lane.command});
}

void Client::complete(uint64_t lane, OpPhase phase, const Result& result, Ctx& ctx) {
  Link link(*this, ctx);
  Driver::complete(lane, phase, result, server, link);
}

// The lowest sequence number that may still be asked for: all below it are over.
uint64_t Client::floor() const {
  uint64_t lowest = incarnation * kPerIncarnation + issued;
  for (const Lane& lane : lanes) {
    if (lane.command.sequence != 0) lowest = std::min(lowest, lane.command.sequence);
  }
  return lowest;
}

}  // namespace ordain::kv
