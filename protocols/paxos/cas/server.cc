#include "protocols/paxos/cas/server.h"

#include <algorithm>

namespace ordain::cas_paxos {

Server Server::recover(const Config& config, NodeId id, const Durable& disk) {
  Server server(config, id);
  server.recovered = true;
  const auto* round = disk.find<RoundRecord>(Area::round);
  if (round != nullptr) server.round = round->round;
  server.halted = disk.has_lost<RoundRecord>(Area::round);
  const LogEnd end = disk.read_log<SlotRecord>(Area::slots, [&](const Payload& record) {
    server.slots[record.as<SlotRecord>().key] = record.as<SlotRecord>().slot;
  });
  server.last_record = end.last;
  server.torn = end.torn;
  if (end.broken) {  // it may have been confirmed: the server stops for good rather than forget it
    server.halted = true;
    server.halt.record = end.last + 1;
  }
  return server;
}

void Server::on_start(Ctx& ctx) {
  if (halted) return ctx.fact(halt);
  if (torn > 0) ctx.truncate_from(Area::slots, last_record + 1);
  if (!recovered) return;
  for (const auto& [key, slot] : slots) {
    ctx.fact(Recovered{key, slot.promised, slot.accepted, slot.state.hash()});
  }
}

void Server::on_timer(Timer timer, uint64_t key, Ctx& ctx) {
  timer == Timer::retransmit ? ask(key, ctx) : begin(key, ctx);
}

// Any server takes any operation. One that comes again while it waits or is under way is answered
// with it; one that comes again later is recognised by the register's state.
void Server::handle(const kv::Request& request, NodeId, Ctx& ctx) {
  const kv::Command& command = request.command;
  Change& change = changes[command.key];
  const auto same = [&](const kv::Command& other) {
    return other.client == command.client && other.sequence == command.sequence;
  };
  if (std::any_of(change.waiting.begin(), change.waiting.end(), same)) return;
  if (std::any_of(change.under_way.begin(), change.under_way.end(), same)) return;
  if (ctx.config().broken(Mutant::local_read) && read_locally(command, ctx)) return;
  change.waiting.push_back(command);
  if (change.phase == Phase::idle) begin(command.key, ctx);
}

// What no correct server does: the own slot's state may be old, or accepted here and never chosen.
bool Server::read_locally(const kv::Command& command, Ctx& ctx) {
  const bool reads = command.function == Function::read || command.function == Function::get;
  const Slot& slot = slots[command.key];
  if (!reads || !slot.state) return false;
  State copy = slot.state.as<State>();
  const kv::Result result = copy.machine.apply(command).result;
  ctx.send(command.client, kv::Reply{command.sequence, result, self});
  return true;
}

}  // namespace ordain::cas_paxos
