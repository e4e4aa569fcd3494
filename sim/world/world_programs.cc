// The machines of programs: disk and network errors that the program sees, damaged files, and
// exits.
#include <utility>

#include "sim/base/quirks/runner.h"
#include "sim/base/strings.h"
#include "sim/core/frame.h"
#include "sim/world/killed_node.h"
#include "sim/world/world.h"

namespace ordain {

bool World::hosts_program(NodeId node) const {
  return group(node) < program_groups_.size() && program_groups_[group(node)];
}

// A program gets the errors that would stop any other node.
void World::configure_disk(NodeId node, DiskConfig config) {
  DiskUnit& unit = *disk_of(node);
  if (hosts_program(node)) {
    DiskErrors errors{std::exchange(config.write_error, {}), config.sync_error,
                      std::exchange(config.capacity, 0), config.free_bytes};
    errors.evicts = config.evicts;
    if (!engine_rules_.has(quirk::reads_never_fail))
      errors.read_error = std::exchange(config.read_error, {});
    if (groups_->is_server(node)) program_machines_[node.value].errors = errors;
  }
  config.stuck = config.stuck && groups_->is_server(node);
  unit.configure(config);
  if (config.stuck || !unit.stuck_in) return;
  const uint32_t slot = schedule(now_, PendingKind::disk_write, node);
  pool_[slot].incarnation = *unit.stuck_in;
  pool_[slot].number = unit.batch.number;
  unit.stuck_in.reset();
}

// The duration of a disk fault that has waited for this counts from now.
void World::note_failed_call(NodeId node) {
  for (uint32_t index = 0; index < struck_.size() && !faults_.stopped(); ++index) {
    StruckFault& struck = struck_[index];
    if (struck.awaits_error_until <= now_ || !is_listed(node, struck.nodes)) continue;
    struck.lasts = struck.lasts - (std::exchange(struck.awaits_error_until, now_) - now_);
    schedule_undo(index);
  }
}

// On a local network, the sender notices that nothing answers its ARP requests. A router may drop
// the packets silently instead, so the seed chooses one of the two for each machine.
void World::answer_without_power(const Pending& message) {
  constexpr uint64_t kNoMessage = ~uint64_t{0};
  if (engine_rules_.has(quirk::no_unreachable_hosts) || !message.payload.is<cluster::Frame>())
    return;
  const NodeId node = message.node;
  const Packet& syn = message.payload.as<cluster::Frame>().packet;
  if (syn.kind != PacketKind::syn || has_power(population_.status(node), disk_of(node))) return;
  if (choices_.bits(Stream::link, node.value, node.value, kNoMessage) % 2 == 0) return;
  Packet answer = refusal_of(syn).value();
  answer.kind = PacketKind::host_unreachable;
  Effect effect;
  effect.channel = message.channel;
  effect.to = message.from;
  effect.payload = Payload::make(cluster::Frame::of(answer));
  ++messages_.sent;
  send_unusual(node, effect);
}

// The default budget allows one server even where that is no minority, because the fault would
// otherwise never test a single server.
bool World::damage_file(NodeId node, const FileDamage& damage) {
  if (!hosts_program(node) || disk_of(node) == nullptr) return false;
  DiskConfig config = disk_of(node)->config;
  if (config.budget == DiskConfig::kMinority && (*groups_)[group(node)].servers < 3) {
    config.budget = 1;
  }
  if (!may_damage(node, config)) return false;
  if (damaged_[node.value] == 0) damaged_[node.value] = kOnlyFilesDamaged;
  program_machines_[node.value].damage.push_back(damage);
  return true;
}

// The node stops in an event of its own, after the other effects of its handler.
void World::schedule_exit(NodeId node, const Payload& exit) {
  const uint32_t slot = schedule_restart(node, {});
  pool_[slot].flags = kProgramExit;
  pool_[slot].payload = exit;
}

void World::finish_exit(uint32_t slot) {
  const NodeId node = pool_[slot].node;
  const ProgramExit exit = pool_[slot].payload.as<ProgramExit>();
  const bool current = pool_[slot].incarnation == population_.status(node).incarnation;
  pool_.release(slot);
  if (exit.is_counted) {
    ++program_machines_[node.value].exits;
    program_machines_[node.value].last_uptime = exit.uptime;
  }
  if (!current) return;
  const uint64_t event = trace_.count();
  kill(node);
  if (trace_.recording()) {
    FaultNote cause;
    cause.is_exit = true;
    trace_.annotate(event, std::make_shared<const FaultNote>(std::move(cause)));
  }
  if (exit.restarts) schedule_restart(node, exit.delay);
}

}  // namespace ordain
