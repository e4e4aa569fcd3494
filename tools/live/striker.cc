#include "tools/live/striker.h"

#include "sim/fault/fault_table.h"
#include "sim/fault/live_support.h"

namespace ordain::live {

std::vector<TraceEvent> Striker::strike(const FaultRule& fault, Time /*now*/) {
  constexpr uint32_t kLastRule = 2 * kFirstSwarmRule - 1;  // the ids of a story follow
  require_live_support(fault.action);
  FaultRule rule = fault;
  if (rule.id == kByPlace || rules_.contains(rule.id))
    rule.id = kLastRule - static_cast<uint32_t>(rules_.size());
  rules_.insert(rule.id);
  const StrikeId id{rule.id, 0};
  std::vector<NodeId> stopped;
  if (row_of(rule.action).takes_node_down())
    stopped = world_.drawn(rule.action, id).target()->nodes;
  exceeded_max_down_ = world_.within_max_down(stopped, id).size() < stopped.size();
  world_.inject(rule, id, kNoNode, /*obeys_max_down=*/false);
  return {};
}

}  // namespace ordain::live
