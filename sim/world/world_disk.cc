// Disks in the world: writes on their way, the effects that wait for them, recovery.
#include <algorithm>
#include <utility>

#include "sim/core/output.h"
#include "sim/disk/disk_effect.h"
#include "sim/story/story_progress.h"
#include "sim/world/world.h"

namespace ordain {

const World::DiskUnit* World::disk_of(NodeId node) const {
  if (disk_index_.empty() || disk_index_[node.value] == ~uint32_t{0}) return nullptr;
  return &disks_[disk_index_[node.value]];
}

World::DiskUnit* World::disk_of(NodeId node) {
  return const_cast<DiskUnit*>(std::as_const(*this).disk_of(node));
}

const Durable* World::disk_contents(NodeId node) const {
  const DiskUnit* unit = disk_of(node);
  return unit == nullptr ? nullptr : &unit->disk.contents();
}

DiskConfig World::disk_config(NodeId node) const {
  DiskConfig out = disk_config_;
  for (const FaultLayer& layer : layers_.of(LayerKind::disk, node)) {
    copy_settings(struck_[layer.strike].action.as<faults::Disk>()->config, layer.settings, out);
  }
  return out;
}

// Starts the next disk write with everything queued. While one is under way, further writes gather
// behind it and go together (group commit).
void World::submit_write(NodeId node, DiskUnit& unit) {
  while (!unit.disk.writing() && !unit.disk.idle()) {
    unit.batch = unit.disk.begin_write(node, unit.config, choices_);
    const Disk::Batch& batch = unit.batch;
    trace_.plain(now_, EventKind::write, 0, node, batch.number, batch.records);
    if (batch.stalled) {
      note("stall");
      trace_.plain(now_, EventKind::disk_fault, static_cast<uint8_t>(DiskFault::stall), node,
                   batch.number, 0);
    }
    unit.batch.latency += unit.disk.transfer(now_, batch.bytes, unit.config);
    if (unit.disk.is_interrupted(now_) && batch.latency.ns == 0) unit.batch.latency.ns = 1;
    const Duration takes = batch.lied ? Duration{} : batch.latency;
    // A write that fails does so as an event of its own, never amid a handler's effects.
    if (takes.ns == 0 && !batch.failed && !unit.config.stuck) {
      complete_write(node, unit);
      continue;
    }
    const uint32_t slot = schedule(now_ + takes, PendingKind::disk_write, node);
    pool_[slot].incarnation = population_.status(node).incarnation;
    pool_[slot].number = batch.number;
  }
}

void World::finish_write(NodeId node, DiskUnit& unit) {
  if (unit.config.stuck) {
    unit.stuck_in = population_.status(node).incarnation;
    if (!hosts_program(node)) return;
    ++program_machines_[node.value].stuck_writes;
    note(kStuckWrite);
    const std::string text =
        std::string(LogLine::kRemarkPrefix) + "the disk is stuck, so syncs hang";
    return trace_.message(now_, EventKind::log, 0, group(node), node, kNoNode, 0, 0,
                          Payload::make(LogLine{text, Remark::data_loss}));
  }
  // Fail-stop: a node that cannot write must not go on as if it had. max_down overrules the fault.
  if (unit.batch.failed && may_stop(node)) {
    const DiskFault fault = unit.batch.full ? DiskFault::full : DiskFault::write_error;
    trace_.plain(now_, EventKind::disk_fault, static_cast<uint8_t>(fault), node, unit.batch.number,
                 0);
    note(std::string(enum_name(fault)));
    return stop(node);
  }
  complete_write(node, unit);
  submit_write(node, unit);
}

// The write is durable, or said to be: what waited for it is released.
void World::complete_write(NodeId node, DiskUnit& unit) {
  if (unit.batch.lied) {
    note("lying_fsync");
    trace_.plain(now_, EventKind::disk_fault, static_cast<uint8_t>(DiskFault::lying_fsync), node,
                 unit.batch.number, 0);
  }
  if (unit.batch.latency.ns > 0) {
    trace_.plain(now_, EventKind::durable, 0, node, unit.batch.number, 0);
  }
  // Releasing records nothing new here: what handlers ask for goes to effects_.
  unit.release_up_to(unit.disk.end_write(now_, unit.config),
                     [&](Effect& effect, const EffectList& list) { release(node, effect, list); });
}

// Each group's safety budget is its own.
bool World::may_damage(NodeId node, const DiskConfig& config) const {
  if (damaged_[node.value] != 0 || (story_ && story_->beyond_budget.contains(node))) return true;
  const Group& group = (*groups_)[this->group(node)];
  uint32_t damaged = 0;
  for (uint32_t i = 0; i < damaged_.size(); ++i) {
    if (group.has(NodeId(i)) && (damaged_[i] != 0 || is_faulty(NodeId(i)))) ++damaged;
  }
  return damaged <
         (config.budget == DiskConfig::kMinority ? (group.servers - 1) / 2 : config.budget);
}

// Before a node recovers: read errors and bit rot. False: it cannot start yet.
bool World::read_disk(NodeId node, DiskUnit& unit) {
  if (unit.disk.read_fails(node, unit.config, choices_)) {
    note("read_error");
    trace_.plain(now_, EventKind::disk_fault, static_cast<uint8_t>(DiskFault::read_error), node, 0,
                 0);
    return false;
  }
  if (!may_damage(node, unit.config)) return true;
  if (const uint64_t rotten = unit.disk.rot(node, unit.config, choices_); rotten > 0) {
    damaged_[node.value] = 1;
    note("bit_rot");
    trace_.plain(now_, EventKind::disk_fault, static_cast<uint8_t>(DiskFault::bit_rot), node,
                 rotten, 0);
  }
  return true;
}

}  // namespace ordain
