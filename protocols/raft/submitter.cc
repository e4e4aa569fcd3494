#include "protocols/raft/submitter.h"

namespace ordain::raft {
namespace {

OpEvent submitted_operation(const SubmitterConfig& config, uint64_t number, OpPhase phase) {
  OpEvent event;
  event.phase = phase;
  event.function = config.write;
  event.number = number;
  event.value = config.requests[number - 1].value;
  return event;
}

}  // namespace

void Submitter::on_start(Ctx& ctx) {
  uint64_t number = 0;
  for (const ScriptedRequest& request : ctx.config().requests) {
    ctx.set_timer(Timer::submit, request.at, ++number);
  }
}

void Submitter::on(const kv::Reply& reply, NodeId from, Ctx& ctx) {
  const auto open = pending.find(reply.sequence);
  if (open == pending.end()) return;
  if (reply.result.status == kv::Status::ok) {
    complete(reply.sequence, OpPhase::ok, ctx);
  } else if (open->second == 1 && reply.leader.valid() && reply.leader != from) {
    send(reply.sequence, reply.leader, ctx);
  }
}

void Submitter::on_timer(Timer timer, uint64_t number, Ctx& ctx) {
  if (timer == Timer::give_up) {
    complete(number, OpPhase::indeterminate, ctx);
    return;
  }
  ctx.operation(submitted_operation(ctx.config(), number, OpPhase::invoke));
  const ScriptedRequest& request = ctx.config().requests[number - 1];
  send(number, request.to, ctx);
  ctx.set_timer(Timer::give_up, request.timeout, number);
}

// The floor stays at 1, because requests need not be listed in the order of their times.
void Submitter::send(uint64_t number, NodeId to, Ctx& ctx) {
  kv::Command command;
  command.function = ctx.config().write;
  command.client = self;
  command.sequence = number;
  command.floor = 1;
  command.value = ctx.config().requests[number - 1].value;
  ++pending[number];
  ctx.send(to, kv::Request{command});
}

void Submitter::complete(uint64_t number, OpPhase phase, Ctx& ctx) {
  pending.erase(number);
  ctx.cancel_timer(Timer::give_up, number);
  ctx.operation(submitted_operation(ctx.config(), number, phase));
}

}  // namespace ordain::raft
