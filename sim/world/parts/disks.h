// The disks of all nodes, and each group's budget of servers that may lose acknowledged data.
#pragma once

#include <set>

#include "sim/world/parts/node_disk.h"
#include "sim/world/population.h"

namespace ordain::detail {

class Disks {
 public:
  // The caller configures each disk.
  Disks(const DiskConfig& config, const Population& nodes);

  const DiskConfig& config() const { return config_; }  // the scenario's
  // Returns null for a node without a disk.
  NodeDisk* of(NodeId node) { return has(node) ? &disks_[index_[node.value]] : nullptr; }
  const NodeDisk* of(NodeId node) const {
    return has(node) ? &disks_[index_[node.value]] : nullptr;
  }

  bool is_damaged(NodeId node) const { return damage_[node.value] == Damage::records; }
  void exempt_from_budget(NodeId node) { exempt_.insert(node); }

  // These four require a node with a disk, and damage it only within the budget.
  Disk::CrashLoss cut_power(Environment& env, NodeId node, const Population& nodes);
  // Applies read errors and bit rot before a restart. Returns false if the node cannot start yet.
  bool read_at_start(Environment& env, NodeId node, const Population& nodes);
  bool wipe(const Environment& env, NodeId node, const Population& nodes);
  bool admit_file_damage(const Environment& env, NodeId node, const Population& nodes);

  // Ends the delays that faults have caused. Requires that the disks have sound settings again.
  void heal(Environment& env, const Population& nodes, Timers& timers);
  void encode(Encoder& out) const;

 private:
  // Damaged files count against the budget, but healing does not stop their server.
  enum class Damage : uint8_t { none, records, files };
  static constexpr uint32_t kNoDisk = ~uint32_t{0};

  bool has(NodeId node) const { return !index_.empty() && index_[node.value] != kNoDisk; }
  bool may_damage(const Environment& env, NodeId node, const Population& nodes,
                  uint32_t least_default = 0) const;

  std::vector<NodeDisk> disks_;
  std::vector<uint32_t> index_;  // by node; empty if none has a disk
  std::vector<Damage> damage_;   // by node
  std::set<NodeId> exempt_;
  DiskConfig config_;
};

}  // namespace ordain::detail
