#include "sim/world/parts/active_faults.h"

#include <algorithm>
#include <utility>

#include "sim/base/quirks/simulator.h"
#include "sim/base/strings.h"

namespace ordain::detail {

uint32_t ActiveFaults::add(StruckFault&& fault) {
  constexpr size_t kUsualFaults = 64;  // a record is large, and costly to move
  if (faults_.empty()) faults_.reserve(kUsualFaults);
  faults_.push_back(std::move(fault));
  has_ended_.push_back(false);
  return static_cast<uint32_t>(faults_.size() - 1);
}

void ActiveFaults::schedule_end(Environment& env, uint32_t index) const {
  const StruckFault& fault = faults_[index];
  Pending& end =
      env.queue[env.queue.schedule(fault.time + fault.lasts, PendingKind::undo, kNoNode)];
  end.from = NodeId(fault.id.rule);
  end.number = (uint64_t{index} << 32) | fault.id.strike;
}

void ActiveFaults::note_failed_call(Environment& env, NodeId node) {
  const Time now = env.now();
  for (uint32_t index = 0; index < faults_.size(); ++index) {
    StruckFault& fault = faults_[index];
    if (fault.awaits_error_until <= now || has_ended(index) || !is_listed(node, fault.nodes))
      continue;
    fault.lasts = fault.lasts - (std::exchange(fault.awaits_error_until, now) - now);
    schedule_end(env, index);
  }
}

void ActiveFaults::note_switch(NodeId node) {
  for (StruckFault& fault : faults_) {
    if (fault.action.as<faults::Switch>() != nullptr && is_listed(node, fault.nodes))
      fault.changed = true;
  }
}

void ActiveFaults::note_end(uint32_t index, Time now) {
  SIM_ASSERT(index < faults_.size() && !has_ended(index));
  has_ended_[index] = true;
  StruckFault& fault = faults_[index];
  if (fault.lasts.ns == 0 || fault.time + fault.lasts > now)
    fault.lasts = std::max(now - fault.time, nanoseconds(1));  // 0 would mean permanent
}

bool ActiveFaults::add_layer(const Environment& env, LayerKind kind, NodeId node,
                             FaultLayer layer) {
  if (env.rules.has(quirk::faults_end_together)) layers_.clear(kind, node);
  const Duration lasts = faults_[layer.strike].lasts;
  layer.until = lasts.ns > 0 ? env.now() + lasts : Time::max();
  return layers_.add(kind, node, layer);
}

bool ActiveFaults::remove_layer(const Environment& env, LayerKind kind, NodeId node,
                                uint32_t index) {
  if (!env.rules.has(quirk::faults_end_together)) return layers_.remove(kind, node, index);
  layers_.clear(kind, node);
  return true;
}

bool ActiveFaults::has_permanent_layer(LayerKind kind, NodeId node) const {
  const std::vector<FaultLayer>& layers = layers_.of(kind, node);
  return std::any_of(layers.begin(), layers.end(),
                     [](const FaultLayer& layer) { return layer.until == Time::max(); });
}

bool ActiveFaults::has_layer(LayerKind kind, uint32_t index) const {
  for (const NodeId node : faults_[index].nodes) {
    for (const FaultLayer& layer : layers_.of(kind, node)) {
      if (layer.strike == index) return true;
    }
  }
  return false;
}

DiskConfig ActiveFaults::disk_config(NodeId node, DiskConfig sound) const {
  for (const FaultLayer& layer : layers_.of(LayerKind::disk, node))
    copy_settings(faults_[layer.strike].action.as<faults::Disk>()->config, layer.settings, sound);
  return sound;
}

faults::Slow ActiveFaults::slowness(NodeId node) const {
  faults::Slow out;
  for (const FaultLayer& layer : layers_.of(LayerKind::slow, node)) {
    const faults::Slow& slow = *faults_[layer.strike].action.as<faults::Slow>();
    if (slow.service_time.ns > 0) out.service_time = slow.service_time;
    if (!slow.speed.zero()) out.speed = slow.speed;
  }
  return out;
}

std::optional<int64_t> ActiveFaults::drift_ppm(NodeId node) const {
  const std::vector<FaultLayer>& layers = layers_.of(LayerKind::drift, node);
  return layers.empty() ? std::nullopt : std::optional(layers.back().drift_ppm);
}

}  // namespace ordain::detail
