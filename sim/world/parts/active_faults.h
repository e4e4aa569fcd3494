// The faults that a world has injected, each known by its index, and those of them that are in
// force on each node (sim/fault/layers.h).
#pragma once

#include "sim/fault/layers.h"
#include "sim/fault/struck_fault.h"
#include "sim/world/parts/environment.h"

namespace ordain::detail {

class ActiveFaults {
 public:
  const std::vector<StruckFault>& all() const { return faults_; }
  StruckFault& operator[](uint32_t index) { return faults_[index]; }
  // Returns the index, and invalidates references to other faults.
  uint32_t add(StruckFault&& fault);

  void schedule_end(Environment& env, uint32_t index) const;
  static uint32_t index_of(const Pending& end) { return static_cast<uint32_t>(end.number >> 32); }
  // Starts the durations of the disk faults that have waited for one of the node's calls to fail.
  void note_failed_call(Environment& env, NodeId node);
  void note_switch(NodeId node);  // of its threads
  // A fault ends once. A `heal` or `restart` removes its effect, but does not end it.
  void note_end(uint32_t index, Time now);
  bool has_ended(uint32_t index) const { return has_ended_[index]; }

  // Returns whether the fault outlasts the others of this kind on the node.
  bool add_layer(const Environment& env, LayerKind kind, NodeId node, FaultLayer layer);
  void add_permanent_layer(LayerKind kind, NodeId node) { layers_.add(kind, node, {}); }
  // Returns whether the fault still had that layer.
  bool remove_layer(const Environment& env, LayerKind kind, NodeId node, uint32_t index);
  void remove_layers(LayerKind kind, NodeId node) { layers_.clear(kind, node); }
  void remove_all_layers() { layers_.clear(); }
  bool affects(LayerKind kind, NodeId node) const { return layers_.any(kind, node); }
  bool has_layer(LayerKind kind, uint32_t index) const;
  bool has_permanent_layer(LayerKind kind, NodeId node) const;

  // These combine the node's layers.
  DiskConfig disk_config(NodeId node, DiskConfig sound) const;
  faults::Slow slowness(NodeId node) const;
  std::optional<int64_t> drift_ppm(NodeId node) const;

 private:
  std::vector<StruckFault> faults_;
  std::vector<bool> has_ended_;
  FaultLayers layers_;
};

}  // namespace ordain::detail
