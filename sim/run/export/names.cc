#include "sim/run/export/names.h"

#include "sim/world/world.h"

namespace ordain {

NodeKind node_kind(const NodeTable& table) {
  constexpr uint8_t kMostTimers = 255;
  NodeKind kind{table.size(), {}};
  for (uint8_t timer = 0; timer < kMostTimers; ++timer) {
    const std::string_view name = table.timer_name(timer);
    if (name == "?") break;
    kind.timers.emplace_back(name);
  }
  return kind;
}

Names::Names(Groups groups, std::vector<NodeKind> kinds)
    : groups_(std::move(groups)), kinds_(std::move(kinds)) {}

Names::Names(const Cast& cast) : groups_(cast.groups) {
  for (const auto& table : cast.tables) kinds_.push_back(node_kind(*table));
}

Names::Names(const World& world) : groups_(world.groups()) {
  for (uint32_t node = 0; node < world.size(); node += kinds_.back().count) {
    kinds_.push_back(node_kind(world.table(NodeId(node))));
  }
}

std::string Names::timer(NodeId node, uint8_t timer) const {
  uint32_t first = 0;
  for (const NodeKind& kind : kinds_) {
    if (node.valid() && node.value - first < kind.count && timer < kind.timers.size()) {
      return kind.timers[timer];
    }
    first += kind.count;
  }
  return std::to_string(timer);
}

}  // namespace ordain
