#include "protocols/sharding/store/operator.h"

namespace ordain::sharded_store {
namespace {

constexpr uint64_t kKinds = 3;
constexpr Duration kAgain = milliseconds(50);

}  // namespace

void Operator::wait(Ctx& ctx) {
  const Config& config = ctx.config();
  if (step == config.changes.size()) return;
  const ChangeStep& next = config.changes[step];
  ctx.set_timer(Timer::wait, ctx.pick(Pick::wait_time, next.after_low, next.after_high));
}

void Operator::begin(Ctx& ctx) {
  const Config& config = ctx.config();
  const ChangeStep& now = config.changes[step];
  Change& change = request.change;
  change.kind = now.ask ? *now.ask : static_cast<ChangeKind>(ctx.pick(Pick::change, kKinds));
  change.key = now.key ? *now.key : ctx.pick(Pick::key, config.keys);
  const uint64_t group = now.to > 0 ? now.to - 1 : ctx.pick(Pick::group, config.groups());
  change.to = NodeId(kController.value + 1 + static_cast<uint32_t>(group));
  ++request.number;
  ask(ctx);
}

void Operator::on_action(const ActionCall& call, Ctx& ctx) {
  if (call.subject == kController) return finish_action(ctx, {"refused"});  // by a role or name
  request = {request.number + 1, call.as<Change>()};
  request.change.to = call.subject;
  ask(ctx);
}

void Operator::ask(Ctx& ctx) {
  const Config& config = ctx.config();
  if (!config.story_changes && tries == config.changes[step].attempts) return go_on(ctx);
  ++tries;
  ctx.send(kController, request);
  ctx.set_timer(Timer::again, kAgain);
}

// To the next time, or the next step.
void Operator::go_on(Ctx& ctx) {
  tries = 0;
  ctx.cancel_timer(Timer::again);
  if (ctx.config().story_changes) return;
  const ChangeStep& now = ctx.config().changes[step];
  ++repeated;
  if (now.times != 0 && repeated >= now.times) {
    ++step;
    repeated = 0;
  }
  wait(ctx);
}

}  // namespace ordain::sharded_store
