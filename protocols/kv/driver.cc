#include "protocols/kv/driver.h"

#include <stdexcept>
#include <utility>

#include "sim/core/transaction.h"

namespace ordain::kv {
namespace {

OpEvent event_of(const Command& command, OpPhase phase) {
  OpEvent event;
  event.phase = phase;
  event.function = command.function;
  event.number = command.sequence;
  event.key = command.key;
  event.value = command.value;
  event.new_value = command.new_value;
  event.body = command.body;
  return event;
}

bool answers_with_value(Function function) {
  return function == Function::get || function == Function::read || function == Function::dequeue ||
         function == Function::acquire || function == Function::call;
}

}  // namespace

void Lane::encode(Encoder& out) const {
  for_each_field(*this, [&](std::string_view name, const auto& field) {
    const bool unset = (name == "resent" && !resent) || (name == "fresh" && fresh == Fresh::none) ||
                       (name == "checks" && checks.empty()) ||
                       ((name == "action" || name == "addressee") && action == Function::none);
    if (!unset) ordain::encode(out, field);
  });
}

void Driver::read_incarnation(const Durable& disk) {
  const auto* last = disk.find<Incarnation>(ClientArea::incarnation);
  count_lost =
      last == nullptr && disk.area(static_cast<uint8_t>(ClientArea::incarnation)).single.value;
  incarnation = last == nullptr ? 0 : last->number + 1;
}

void Driver::start(DriverCtx& ctx) {
  if (count_lost) incarnation = kCounted + ctx.pick(ClientPick::incarnation, kUncounted);
  ctx.put(ClientArea::incarnation, Incarnation{incarnation});
  ctx.prepare();
  const Duration first = incarnation == 0 ? ctx.config().start : Duration{};
  for (uint64_t lane = 0; lane < lanes.size(); ++lane) think(lane, ctx, first);
}

void Driver::think(uint64_t lane, DriverCtx& ctx, Duration first) {
  const auto& config = ctx.config();
  if (issued >= config.share(self.value - config.servers)) return;
  if (config.think_high.ns == 0 && first.ns == 0) return invoke(lane, ctx);
  if (config.think_high.ns > 0)
    first = first + ctx.pick(ClientPick::think_time, config.think_low, config.think_high);
  ctx.set_timer(ClientTimer::think, first, lane);
}

void Driver::invoke(uint64_t lane, DriverCtx& ctx) {
  const auto& config = ctx.config();
  Lane& asking = lanes[lane];
  if (!is_issued(asking.fresh) && issued >= config.share(self.value - config.servers)) return;
  ++issued;
  asking.command = draw_command(asking, ctx);
  announce(lane, ctx);
}

// Records the invocation of the lane's command, and has it performed.
void Driver::announce(uint64_t lane, DriverCtx& ctx) const {
  OpEvent event = event_of(lanes[lane].command, OpPhase::invoke);
  event.fresh = is_issued(lanes[lane].fresh);
  event.server = lanes[lane].checks.current;
  ctx.operation(event);
  ctx.perform(lane);
}

void Driver::complete(uint64_t lane, OpPhase phase, const Result& result, NodeId server,
                      DriverCtx& ctx) {
  OpEvent event = event_of(lanes[lane].command, phase);
  event.asked = lanes[lane].sent;
  event.fresh = satisfies_check(lanes[lane], phase, result.status, ctx.config());
  if (phase == OpPhase::ok) {
    if (answers_with_value(event.function)) event.value = result.value;
    event.has_value = result.has_value;
    if (event.function == Function::txn || event.function == Function::call)
      event.body = result.body;
    // A Byzantine server may claim that, and a bank's checkers could not read it.
    if (ctx.config().service == Service::accounts && event.function == Function::txn &&
        !event.body.is<Transaction>())
      throw std::runtime_error("a server says that a transaction succeeded, but sends no results");
  }
  ctx.operation(event);
  if (lanes[lane].action != Function::none) report_action(lanes[lane].action, event, server, ctx);
  Hold hold = lanes[lane].hold;
  learn(event, hold, ctx);
  const Lane ended = std::exchange(lanes[lane], {});
  lanes[lane].hold = hold;
  ctx.release(lane);
  if (ended.fresh != Fresh::none) return continue_fresh(lane, ended, event, ctx);
  think(lane, ctx);
}

// Frees the first lane for a story's action.
void Driver::interrupt(DriverCtx& ctx) {
  const Lane ended = std::exchange(lanes.front(), {});
  ctx.cancel_timer(ClientTimer::think, 0);
  if (ended.command.sequence != 0) ctx.operation(event_of(ended.command, OpPhase::indeterminate));
}

}  // namespace ordain::kv
