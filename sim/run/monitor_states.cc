// The monitor's check of state invariants, and its diagnosis of violations from the same states.
#include <algorithm>

#include "sim/check/eventual_invariant.h"
#include "sim/check/final_state.h"
#include "sim/check/idle_invariant.h"
#include "sim/check/state_invariant.h"
#include "sim/run/inspect_node.h"
#include "sim/run/monitor.h"

namespace ordain {

void Monitor::inspect(const World& world) {
  inspected_.resize(world.size());
  for (NodeId id(0); id.value < world.size(); ++id.value) {
    InspectedNode& node = inspected_[id.value];
    std::vector<const Payload*> in_flight = std::move(node.in_flight);
    in_flight.clear();
    node = inspect_node(world.table(id), world.slot(id), world.is_up(id), world.barrier(id));
    node.in_flight = std::move(in_flight);
  }
}

void Monitor::inspect_for_idleness(const World& world) {
  for (const Group& group : world.groups()) {
    for (NodeId id(group.first); id.value < group.first + group.own_servers(); ++id.value)
      inspected_[id.value].damaged = world.is_damaged(id);
  }
  world.find_group_messages(messages_);
  for (const Pending* message : messages_)
    inspected_[message->from.value].in_flight.push_back(&message->payload);
}

void Monitor::heal(uint16_t group, const std::vector<NodeId>& core) {
  groups_[group].heal(core);
  const auto& properties = groups_[group].properties();
  for (size_t i = 0; i < properties.size(); ++i) {
    if (properties[i]->as_state_invariant() == nullptr ||
        properties[i]->kind() != PropertyKind::eventually)
      continue;
    eventual_.emplace_back(group, i);
    reads_states_ = true;
    checks_idleness_ |= dynamic_cast<const IdleInvariant*>(properties[i].get()) != nullptr;
  }
}

bool Monitor::eventual_invariants_hold() const {
  return std::all_of(eventual_.begin(), eventual_.end(), [&](const auto& place) {
    return groups_[place.first].properties()[place.second]->reached();
  });
}

Duration Monitor::holding_time(Duration usual) const {
  Duration out;
  for (const auto& [group, index] : eventual_) {
    const Property& property = *groups_[group].properties()[index];
    out = std::max(out, dynamic_cast<const EventualInvariant&>(property).holding_time(usual));
  }
  return out;
}

std::vector<InspectedNode> Monitor::hide_faulty(std::vector<InspectedNode> nodes) const {
  for (const NodeId server : faulty_) {
    InspectedNode& node = nodes[server.value];
    node = {.table = node.table, .disk = &Durable::none(), .faulty = true};
  }
  return nodes;
}

void Monitor::diagnose_violations(const World& world) {
  inspect(world);
  const std::vector<InspectedNode> nodes = hide_faulty(inspected_);
  for (size_t i = 0; i < report_.violations().size(); ++i) {
    const Violation& violation = report_.violations()[i];
    if (violation.time != world.now() || !violation.diagnosis.empty()) continue;
    const Group& group = (*members_)[violation.group];
    const size_t size = std::min<size_t>(group.size, nodes.size() - group.first);
    const FinalState state{{std::span(nodes).subspan(group.first, size), NodeId(group.parties)},
                           world.outputs()};
    for (const auto& property : listeners(violation.group).properties()) {
      if (property->name() == violation.property)
        report_.add_diagnosis(i, property->diagnose_violation(state));
    }
  }
}

// A node's messages to itself belong to the step that sent them, as in the model checker. An
// override that delays one must not show an invariant the states within that step.
void Monitor::check_states(const World& world) {
  inspect(world);
  if (checks_idleness_) inspect_for_idleness(world);
  check_states(inspected_, world.trace().count() - 1, world.now(), [&] {
    const std::vector<World::Enabled> events = world.enabled();
    return std::any_of(events.begin(), events.end(), [&](const World::Enabled& event) {
      return event.kind == PendingKind::message && event.from == event.node &&
             (event.time <= world.now() || event.is_postponed);
    });
  });
}

void Monitor::check_states(const std::vector<InspectedNode>& nodes, uint64_t event, Time time,
                           const std::function<bool()>& step_continues) {
  if (!faulty_.empty() && !nodes[faulty_.back().value].faulty)
    return check_states(hide_faulty(nodes), event, time, step_continues);
  for (uint16_t group = 0; group < members_->size(); ++group) {
    report_.speak_for(*members_, group);
    for (const size_t i : groups_[group].invariants()) {
      const std::unique_ptr<Property>& property = groups_[group].properties()[i];
      StateInvariant* invariant = property->as_state_invariant();
      if (invariant == nullptr) continue;  // it was switched off
      EventualInvariant* eventual = property->as_eventual_invariant();
      if (eventual != nullptr && !has_eventual_invariants()) continue;
      const detail::UserCode running("the invariant", *property);
      const auto failure = invariant->evaluate(nodes, (*members_)[group], report_);
      if (eventual != nullptr) {
        const bool changes = eventual->reached() == failure.has_value();
        if (changes && step_continues && step_continues()) continue;
        eventual->note(failure ? failure->reason : "", event, time);
        if (changes) groups_[group].note_change();
        continue;
      }
      if (!failure || (step_continues && step_continues())) continue;
      report_.violated(invariant->name(), failure->reason, event, time, kNoNode,
                       failure->signature);
    }
  }
}

}  // namespace ordain
