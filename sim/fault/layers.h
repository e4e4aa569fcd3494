// The faults that are in force on each node, so that overlapping faults end one by one.
//
// Each kind of fault has a stack of layers on each node, oldest first. A node is down, paused or
// frozen while that stack is not empty. For slow, disk and drift faults, the newest layer that
// names a setting decides its value.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <utility>
#include <vector>

#include "sim/base/id.h"
#include "sim/base/time.h"
#include "sim/core/setting_mask.h"

namespace ordain {

enum class LayerKind : uint8_t { crash, pause, slow, disk, drift, freeze };

struct FaultLayer {
  static constexpr uint32_t kManual = ~uint32_t{0};

  uint32_t strike = kManual;  // its place in World::struck(), if a rule caused it
  Time until = Time::max();
  uint32_t settings = kEverySetting;
  int64_t drift_ppm = 0;
};

class FaultLayers {
 public:
  // Drops the layers that the new one hides for as long as they last, which keeps stacks small.
  // Returns whether the new layer outlasts all earlier ones.
  bool add(LayerKind kind, NodeId node, const FaultLayer& layer) {
    std::vector<FaultLayer>& stack = stacks_[{kind, node}];
    const bool outlasts = std::all_of(stack.begin(), stack.end(), [&](const FaultLayer& earlier) {
      return earlier.until < layer.until;
    });
    std::erase_if(stack, [&](const FaultLayer& earlier) {
      return earlier.until <= layer.until && (earlier.settings & ~layer.settings) == 0;
    });
    stack.push_back(layer);
    return outlasts;
  }

  // Returns whether the strike still had a layer there.
  bool remove(LayerKind kind, NodeId node, uint32_t strike) {
    const auto stack = stacks_.find({kind, node});
    const auto own = [&](const FaultLayer& layer) { return layer.strike == strike; };
    return stack != stacks_.end() && std::erase_if(stack->second, own) > 0;
  }

  void clear(LayerKind kind, NodeId node) { stacks_.erase({kind, node}); }
  void clear() { stacks_.clear(); }

  const std::vector<FaultLayer>& of(LayerKind kind, NodeId node) const {
    const auto stack = stacks_.find({kind, node});
    return stack == stacks_.end() ? none_ : stack->second;
  }
  bool any(LayerKind kind, NodeId node) const { return !of(kind, node).empty(); }

 private:
  std::map<std::pair<LayerKind, NodeId>, std::vector<FaultLayer>> stacks_;
  std::vector<FaultLayer> none_;
};

}  // namespace ordain
