// The operations that a story gives the client (actions.h). They use its first lane.
#include "protocols/kv/actions.h"
#include "protocols/kv/driver.h"

namespace ordain::kv {

void Driver::act(const ActionCall& call, DriverCtx& ctx, Payload own) {
  const Config& config = ctx.config();
  interrupt(ctx);
  Lane& lane = lanes.front();
  lane.addressee = call.to;
  Command& command = lane.command;
  command.client = self;
  command.sequence = incarnation * kPerIncarnation + ++issued;
  if (own) {
    lane.action = command.function = Function::call;
    command.body = std::move(own);
    return announce(0, ctx);
  }
  const auto& operation = call.as<StoryOperation>();
  lane.action = operation.function;
  if (lane.action == Function::txn || config.transactions.num >= config.transactions.den) {
    command.function = Function::txn;  // the service may know nothing but transactions
    command.body = Payload::make(operation.parts);
  } else {
    command.function = lane.action;
    if (lane.action == Function::get) command.function = config.read;
    if (lane.action == Function::put) command.function = config.write;
    command.key = operation.key;
    command.value = operation.value;
    command.new_value = operation.new_value;
  }
  announce(0, ctx);
}

void Driver::report_action(Function action, const OpEvent& event, NodeId server, Ctx& ctx) {
  if (event.phase == OpPhase::indeterminate) return finish_action(ctx, {kNoResponse});
  const bool is_transaction = action == Function::txn;
  if (event.phase == OpPhase::failed) {
    return finish_action(ctx, {.status = is_transaction ? "aborted" : "failed", .server = server});
  }
  ActionResult result{.status = is_transaction ? "committed" : "ok", .server = server};
  if (event.body.is<Transaction>()) {
    for (const TransactionPart& part : event.body.as<Transaction>()) {
      if (part.kind != PartKind::read) continue;
      const auto value = part.has_value ? std::optional(part.value) : std::nullopt;
      if (is_transaction) result.named.push_back({key_name(ctx, part.key), value});
      if (!is_transaction && value) result.values.push_back(*value);
    }
  } else if ((action == Function::get || action == Function::call) && event.has_value) {
    result.values.push_back(event.value);
  }
  finish_action(ctx, std::move(result));
}

}  // namespace ordain::kv
