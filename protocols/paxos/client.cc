#include "protocols/paxos/client.h"

#include "sim/base/strings.h"

namespace ordain::paxos {
namespace {

// Sequence numbers of different incarnations never meet.
constexpr uint64_t kPerIncarnation = uint64_t{1} << 20;

// A client that cannot read its count draws one from far above.
constexpr uint64_t kCounted = uint64_t{1} << 16;
constexpr uint64_t kUncounted = uint64_t{1} << 20;

}  // namespace

Client::Client(const Config&, NodeId id) : self(id) {}

Client Client::recover(const Config& config, NodeId id, const Durable& disk) {
  Client client(config, id);
  const Incarnation* last = disk.find<Incarnation>(Area::incarnation);
  client.count_lost =
      last == nullptr && disk.area(static_cast<uint8_t>(Area::incarnation)).single.value;
  client.incarnation = last == nullptr ? 0 : last->number + 1;
  return client;
}

void Client::on_start(Ctx& ctx) {
  const auto& config = ctx.config();
  if (count_lost) incarnation = kCounted + ctx.pick(Pick::incarnation, kUncounted);
  server = NodeId((self.value - config.servers) % config.asked);
  ctx.put(Area::incarnation, Incarnation{incarnation});
  think(ctx);
}

void Client::on_timer(Timer timer, Ctx& ctx) {
  if (timer == Timer::resend) return ask(ctx, fresh == kv::Fresh::none ? timer : Timer::retry);
  timer == Timer::think ? propose(ctx) : try_again(ctx);
}

void Client::on_liveness_phase(Ctx& ctx) {
  if (!ctx.config().checks_liveness) return;
  fresh = kv::Fresh::due;
  if (proposed == kNoValue) {
    ctx.cancel_timer(Timer::think);
    return think(ctx);
  }
  attempts = 1;
  if (timeout(ctx.config()) < ctx.config().timeout)
    ctx.set_timer(Timer::retry, timeout(ctx.config()));
}

Duration Client::timeout(const Config& config) const {
  if (fresh == kv::Fresh::none) return config.timeout;
  return kv::fresh_timeout(config.timeout, config.timeout, attempts, config.servers);
}

void Client::think(Ctx& ctx) {
  fresh = fresh == kv::Fresh::due ? kv::Fresh::write : kv::Fresh::none;
  if (kv::is_issued(fresh)) return propose(ctx);
  const auto& config = ctx.config();
  if (issued >= config.share(self.value - config.servers)) return;
  ctx.set_timer(Timer::think, ctx.pick(Pick::think_time, config.think_low, config.think_high));
}

void Client::propose(Ctx& ctx) {
  const auto& config = ctx.config();
  ++issued;
  proposed = static_cast<Value>(sequence() * config.clients - (self.value - config.servers));
  if (config.story_clients > 0) proposed += kv::kValuesBesideStory;
  attempts = 0;
  ctx.operation(proposal(OpPhase::invoke));
  ask(ctx);
}

void Client::on_action(const ActionCall& call, Ctx& ctx) {
  fresh = kv::Fresh::none;
  if (proposed != kNoValue) end(OpPhase::indeterminate, ctx);
  ctx.cancel_timer(Timer::think);
  ++issued;
  proposed = call.as<Value>();
  attempts = 0;
  if (call.to.valid()) server = call.to;
  ctx.operation(proposal(OpPhase::invoke));
  ask(ctx, call.to.valid() ? Timer::resend : Timer::retry);
}

void Client::on_action_timeout(Ctx& ctx) {
  if (proposed != kNoValue) end(OpPhase::indeterminate, ctx);
}

void Client::ask(Ctx& ctx, Timer next) {
  const auto& config = ctx.config();
  ++attempts;
  const Propose request{proposed, self};
  if (config.asks_all && next != Timer::resend) {
    ctx.broadcast(request);
  } else {
    ctx.send(server, request);
  }
  ctx.set_timer(next, timeout(config));
}

void Client::on(const Decided& answer, NodeId from, Ctx& ctx) {
  if (proposed == kNoValue) return;  // a second answer
  finish_action(ctx, {.values = {answer.value}, .server = from});
  const bool is_chosen = answer.value == proposed;
  const bool is_unique =
      !ctx.config().may_repeat_any && !is_listed(proposed, ctx.config().repeated);
  if (is_chosen && is_unique) return end(OpPhase::ok, ctx);
  // Only one of several equal proposals took effect, and the response does not say which.
  ctx.operation(proposal(is_chosen ? OpPhase::indeterminate : OpPhase::failed));
  ctx.operation(reading(answer.value, OpPhase::invoke));
  ctx.operation(reading(answer.value, OpPhase::ok));
  rest(ctx);
}

void Client::try_again(Ctx& ctx) {
  const auto& config = ctx.config();
  if (proposed == kNoValue) return;
  server = NodeId((server.value + 1) % config.asked);
  const bool gives_up =
      attempts >= config.attempts && !kv::is_issued(fresh) && !config.is_story_client(self);
  if (!gives_up) return ask(ctx);
  finish_action(ctx, {kNoResponse});
  end(OpPhase::indeterminate, ctx);
}

void Client::end(OpPhase phase, Ctx& ctx) {
  ctx.operation(proposal(phase));
  rest(ctx);
}

void Client::rest(Ctx& ctx) {
  proposed = kNoValue;
  ctx.cancel_timer(Timer::retry);
  ctx.cancel_timer(Timer::resend);
  think(ctx);
}

uint64_t Client::sequence() const { return incarnation * kPerIncarnation + issued; }

// A proposal and the read that its answer may bring have numbers of their own.
OpEvent Client::proposal(OpPhase phase) const {
  OpEvent event;
  event.phase = phase;
  event.function = Function::cas;
  event.number = 2 * sequence() - 1;
  event.value = kNoValue;
  event.new_value = proposed;
  event.display.is_proposal = true;
  event.fresh = kv::is_issued(fresh);
  return event;
}

OpEvent Client::reading(Value value, OpPhase phase) const {
  OpEvent event;
  event.phase = phase;
  event.function = Function::read;
  event.number = 2 * sequence();
  event.fresh = kv::is_issued(fresh);
  if (phase != OpPhase::ok) return event;
  event.value = value;
  event.has_value = true;
  return event;
}

}  // namespace ordain::paxos
