#include "sim/world/parts/disks.h"

#include <algorithm>

#include "sim/base/quirks/simulator.h"

namespace ordain::detail {

Disks::Disks(const DiskConfig& config, const Population& nodes)
    : damage_(nodes.size()), config_(config) {
  for (NodeId node(0); node.value < nodes.size(); ++node.value) {
    if (!nodes.table(node).uses_disk()) continue;
    index_.resize(nodes.size(), kNoDisk);
    if (disks_.empty()) disks_.reserve(nodes.size() - node.value);  // growing would copy each disk
    index_[node.value] = static_cast<uint32_t>(disks_.size());
    disks_.emplace_back(node);
  }
}

// Byzantine servers use up the budget too.
bool Disks::may_damage(const Environment& env, NodeId node, const Population& nodes,
                       uint32_t least_default) const {
  if (damage_[node.value] != Damage::none || exempt_.contains(node)) return true;
  const Group& group = (*env.groups)[nodes.group(node)];
  uint32_t damaged = 0;
  for (NodeId other(0); other.value < damage_.size(); ++other.value) {
    if (group.has(other) && (damage_[other.value] != Damage::none || nodes.is_faulty(other)))
      ++damaged;
  }
  const uint32_t budget = of(node)->config().budget;
  const uint32_t minority = (group.servers - 1) / 2;
  return damaged < (budget == DiskConfig::kMinority ? std::max(minority, least_default) : budget);
}

Disk::CrashLoss Disks::cut_power(Environment& env, NodeId node, const Population& nodes) {
  NodeDisk& unit = *of(node);
  const Disk::CrashLoss loss =
      unit.disk.crash(node, env.now(), unit.config(), env.choices, may_damage(env, node, nodes));
  if (loss.lost_acknowledged > 0) damage_[node.value] = Damage::records;
  return loss;
}

bool Disks::read_at_start(Environment& env, NodeId node, const Population& nodes) {
  NodeDisk& unit = *of(node);
  if (unit.disk.read_fails(node, unit.config(), env.choices)) {
    unit.report(env, DiskFault::read_error, 0);
    return false;
  }
  if (!may_damage(env, node, nodes)) return true;
  if (const uint64_t rotten = unit.disk.rot(node, unit.config(), env.choices); rotten > 0) {
    damage_[node.value] = Damage::records;
    unit.report(env, DiskFault::bit_rot, rotten);
  }
  return true;
}

bool Disks::wipe(const Environment& env, NodeId node, const Population& nodes) {
  if (!may_damage(env, node, nodes)) return false;
  of(node)->disk.wipe();
  damage_[node.value] = Damage::records;
  return true;
}

// The default budget allows one server even where that is no minority, because the fault would
// otherwise never test a single server.
bool Disks::admit_file_damage(const Environment& env, NodeId node, const Population& nodes) {
  if (!may_damage(env, node, nodes, 1)) return false;
  if (damage_[node.value] == Damage::none) damage_[node.value] = Damage::files;
  return true;
}

void Disks::heal(Environment& env, const Population& nodes, Timers& timers) {
  for (NodeDisk& unit : disks_) unit.repair(env);
  if (env.rules.has(quirk::delays_outlast_faults)) return;
  const auto is_in_progress = [&](const Pending& write) {
    return write.time > env.now() && write.incarnation == nodes.status(write.node).incarnation;
  };
  for (const uint32_t slot : env.queue.find(PendingKind::disk_write, is_in_progress))
    of(env.queue[slot].node)->hasten_write(env, slot);
  for (NodeDisk& unit : disks_) unit.hasten_reads(env, timers);
}

void Disks::encode(Encoder& out) const {
  for (const NodeDisk& unit : disks_) unit.encode(out);
}

}  // namespace ordain::detail
