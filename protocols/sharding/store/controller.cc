#include "protocols/sharding/store/controller.h"

#include <utility>

#include "protocols/commit/facts.h"
#include "protocols/sharding/store/balance.h"
#include "protocols/sharding/store/changes.h"

namespace ordain::sharded_store {

// One that cannot read which configuration was the last must not make another with its number.
Controller Controller::recover(const Config& config, NodeId id, const Durable& disk) {
  Controller out(config, id);
  const auto* last = disk.find<Configuration>(Area::configuration);
  if (last != nullptr) {
    out.configuration = *last;
    out.await_all(config);
  } else if (disk.area(static_cast<uint8_t>(Area::configuration)).single.value) {
    out.halted = true;
  }
  return out;
}

void Controller::on_start(Ctx& ctx) {
  if (halted) return ctx.fact(commit::Halted{});
  if (awaited.empty()) return;  // everybody knows the first
  report(ctx);
  announce(ctx);
}

void Controller::on_timer(Timer, uint64_t, Ctx& ctx) { announce(ctx); }

void Controller::await_all(const Config& config) {
  for (uint32_t i = 0; i < config.groups(); ++i) awaited.insert(NodeId(kController.value + 1 + i));
}

void Controller::make(const Configuration& next, Ctx& ctx) {
  configuration = next;
  loads.clear();
  ctx.put(Area::configuration, next);
  report(ctx);
  await_all(ctx.config());
  announce(ctx);
}

void Controller::report(Ctx& ctx) const {
  const Move& move = configuration.move;
  ctx.fact(ConfigurationMade{configuration.placement.number, move.keys.first, move.keys.end,
                             move.from, move.to, configuration.placement.shards.size()});
}

void Controller::announce(Ctx& ctx) {
  const Payload told = Payload::make(configuration);
  for (const NodeId group : awaited) ctx.send_payload(group, told);
  ctx.set_timer(Timer::repeat, ctx.config().repeat);
}

void Controller::on(const CarriedOut& done, NodeId group, Ctx& ctx) {
  if (done.number != configuration.placement.number || awaited.erase(group) == 0) return;
  if (!awaited.empty()) return;
  ctx.cancel_timer(Timer::repeat);
  ctx.fact(ConfigurationSettled{done.number});
}

// One change after another: what is asked for meanwhile will be asked for again.
void Controller::on(const ChangeRequest& request, NodeId from, Ctx& ctx) {
  if (halted || !awaited.empty()) return;
  const Change step = next_step(configuration.placement, request.change, ctx.config());
  const auto next = next_configuration(configuration.placement, step);
  next ? make(*next, ctx) : ctx.send(from, ChangeDone{request.number});
}

void Controller::on(const Load& load, NodeId group, Ctx& ctx) {
  const Config& config = ctx.config();
  loads[group] = load;
  if (halted || loads.size() < config.groups() || !awaited.empty()) return;
  const auto found = relief(configuration.placement, std::exchange(loads, {}), config.keys);
  if (!found) return;
  const auto next = next_configuration(configuration.placement, found->change);
  if (!next) return;
  ctx.fact(found->why);
  make(*next, ctx);
}

}  // namespace ordain::sharded_store
