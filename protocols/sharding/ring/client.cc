#include "protocols/sharding/ring/client.h"

#include "protocols/kv/actions.h"
#include "protocols/sharding/ring/facts.h"

namespace ordain::ring_store {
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

void Client::encode(Encoder& out) const {
  for_each_field(*this, [&](std::string_view name, const auto& field) {
    if (name != "story" || story) ordain::encode(out, field);
  });
}

void Client::on_start(Ctx& ctx) {
  const Config& config = ctx.config();
  if (count_lost) incarnation = kCounted + ctx.pick(Pick::incarnation, kUncounted);
  server = NodeId((self.value - config.servers) % config.servers);
  ctx.put(Area::incarnation, Incarnation{incarnation});
  think(ctx);
}

void Client::on_timer(Timer timer, Ctx& ctx) {
  timer == Timer::think ? invoke(ctx) : try_again(ctx);
}

void Client::on_liveness_phase(Ctx& ctx) {
  if (!ctx.config().checks_liveness) return;
  fresh = kv::Fresh::due;
  if (operation == 0) {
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
  fresh = kv::next_stage(fresh);
  if (kv::is_issued(fresh)) return invoke(ctx);
  const Config& config = ctx.config();
  if (issued >= config.share(self.value - config.servers)) return;
  ctx.set_timer(Timer::think, ctx.pick(Pick::think_time, config.think_low, config.think_high));
}

// Operations have numbers that no two of a run share, small enough to be read in a story. A write's
// value is its number.
void Client::invoke(Ctx& ctx) {
  const Config& config = ctx.config();
  ++issued;
  operation = sequence() * config.clients - (self.value - config.servers);
  if (config.story_clients > 0) operation += kv::kValuesBesideStory;
  const bool reads = kv::is_issued(fresh) ? fresh == kv::Fresh::read
                                          : config.reads.hit(ctx.pick(Pick::function, 0));
  function = reads ? Function::get : Function::put;
  key = ctx.pick(Pick::key, config.keys);
  attempts = 0;
  ctx.operation(event(OpPhase::invoke));
  ask(ctx);
}

void Client::on_action(const ActionCall& call, Ctx& ctx) {
  const Config& config = ctx.config();
  const auto& wanted = call.as<kv::StoryOperation>();
  fresh = kv::Fresh::none;
  if (operation != 0) end(event(OpPhase::indeterminate), ctx);
  ctx.cancel_timer(Timer::think);
  ++issued;
  operation = sequence() * config.clients - (self.value - config.servers);
  function = wanted.function;
  key = wanted.key;
  attempts = 0;
  story = StoryRequest{wanted.value, call.to.valid()};
  if (call.to.valid()) server = call.to;
  ctx.operation(event(OpPhase::invoke));
  ask(ctx);
}

void Client::on_action_timeout(Ctx& ctx) {
  if (story) end(event(OpPhase::indeterminate), ctx);
}

void Client::ask(Ctx& ctx) {
  ++attempts;
  if (function == Function::get) {
    ctx.send(server, Get{operation, key});
  } else {
    ctx.send(server, Put{operation, key, value(), seen[key], writer(), issued});
  }
  ctx.set_timer(Timer::retry, timeout(ctx.config()));
}

void Client::try_again(Ctx& ctx) {
  const Config& config = ctx.config();
  if (operation == 0) return;
  if (story && story->pinned && fresh == kv::Fresh::none) return ask(ctx);
  server = NodeId((server.value + 1) % config.servers);
  const bool persists = config.checks_retries ? fresh != kv::Fresh::none : kv::is_issued(fresh);
  const bool gives_up = attempts >= config.attempts && !persists && !story;
  if (gives_up) return end(event(OpPhase::indeterminate), ctx);
  ask(ctx);
}

void Client::on(const Got& got, NodeId from, Ctx& ctx) {
  if (got.operation != operation) return;  // answered before, or given up
  OpEvent read = event(OpPhase::ok);
  std::vector<int64_t> found;
  if (got.siblings) {
    const auto& versions = got.siblings.as<Siblings>().versions;
    for (const Version& version : versions) {
      seen[key].merge(version.clock);
      ctx.fact(Found{key, version.value});
      if (story) found.push_back(version.value);
      if (versions.size() > 1) read.display.siblings.push_back(version.value);
      read.has_value = true;
      read.value = version.value;
    }
  }
  if (story) finish_action(ctx, {.values = found, .server = from});
  end(read, ctx);
}

void Client::on(const Stored& stored, NodeId from, Ctx& ctx) {
  if (stored.operation != operation) return;
  if (story) finish_action(ctx, {.server = from});
  end(event(OpPhase::ok), ctx);
}

// A write that may have happened has been seen by who wrote it, too.
void Client::end(OpEvent event, Ctx& ctx) {
  ctx.operation(event);
  if (function == Function::put) seen[key].counts[writer()] = issued;
  operation = 0;
  story.reset();
  ctx.cancel_timer(Timer::retry);
  think(ctx);
}

OpEvent Client::event(OpPhase phase) const {
  OpEvent out;
  out.phase = phase;
  out.function = function;
  out.number = sequence();
  out.key = key;
  out.fresh = kv::is_issued(fresh);
  if (function == Function::put) out.value = value();
  return out;
}

uint64_t Client::sequence() const { return incarnation * kPerIncarnation + issued; }

int64_t Client::value() const { return story ? story->value : static_cast<int64_t>(operation); }

Writer Client::writer() const { return incarnation << 32 | self.value; }

}  // namespace ordain::ring_store
