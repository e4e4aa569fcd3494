// The monitor's check of state invariants.
#include <algorithm>

#include "sim/check/state_invariant.h"
#include "sim/run/inspect_node.h"
#include "sim/run/monitor.h"

namespace ordain {

// A node's messages to itself belong to the step that sent them, as in the model checker.
void Monitor::check_states(const World& world) {
  std::vector<InspectedNode> nodes;
  nodes.reserve(world.size());
  for (NodeId id(0); id.value < world.size(); ++id.value) {
    nodes.push_back(
        inspect_node(world.table(id), world.slot(id), world.is_up(id), world.barrier(id)));
  }
  check_states(nodes, world.trace().count() - 1, world.now(), [&] {
    const std::vector<World::Enabled> events = world.enabled();
    return std::any_of(events.begin(), events.end(), [&](const World::Enabled& event) {
      return event.kind == PendingKind::message && event.from == event.node &&
             event.time <= world.now();
    });
  });
}

void Monitor::check_states(const std::vector<InspectedNode>& nodes, uint64_t event, Time time,
                           const std::function<bool()>& step_continues) {
  for (uint16_t group = 0; group < members_->size(); ++group) {
    report_.speak_for(*members_, group);
    for (const auto& property : groups_[group].properties()) {
      StateInvariant* invariant = property->as_state_invariant();
      if (invariant == nullptr) continue;
      const auto failure = invariant->evaluate(nodes, (*members_)[group], report_);
      if (!failure || (step_continues && step_continues())) continue;
      report_.violated(invariant->name(), failure->reason, event, time, kNoNode,
                       failure->signature);
    }
  }
}

}  // namespace ordain
