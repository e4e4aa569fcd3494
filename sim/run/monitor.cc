#include "sim/run/monitor.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/run/node_failure_signature.h"

namespace ordain {

Monitor::Monitor(const RunSpec& spec, const World& world) : members_(world.shared_groups()) {
  for (const GroupSpec& group : spec.groups) {
    for (const auto& property : groups_.emplace_back(group).properties()) {
      reads_states_ |=
          property->as_state_invariant() != nullptr && property->kind() == PropertyKind::always;
    }
  }
  for (NodeId node(0); node.value < world.size(); ++node.value) {
    if (world.is_faulty(node)) faulty_.push_back(node);
  }
  report_.speak_for(*members_, 0);
}

bool Monitor::is_faulty(NodeId node) const { return is_listed(node, faulty_); }

// What is reported next comes from this group.
inline GroupMonitor& Monitor::listeners(uint16_t group) {
  if (groups_.size() > 1) report_.speak_for(*members_, group);
  return groups_[group];
}

void Monitor::on_lifecycle(const LifecycleEvent& change) {
  const Lifecycle kind = !change.up               ? Lifecycle::crashed
                         : change.incarnation > 0 ? Lifecycle::restarted
                                                  : Lifecycle::started;
  const uint16_t group = members_->of(change.node);
  const NodeId node = (*members_)[group].inside(change.node);
  const FactEvent place{{}, node, change.time, change.event, group};
  if (change.becomes_faulty) {  // a property without on_byzantine() sees a permanent crash
    faulty_.push_back(change.node);
    listeners(group).on_byzantine(node);
    const auto whole = static_cast<uint16_t>(members_->size() - 1);
    if (group < (*members_)[whole].parties) listeners(whole).on_byzantine(NodeId(group));
    if (change.up) listeners(group).on_lifecycle(node, Lifecycle::crashed, place, report_);
  } else if (!is_faulty(change.node)) {
    if (change.restart != RestartKind::unobserved)
      groups_[group].note_restart(node, change.restart);
    listeners(group).on_lifecycle(node, kind, place, report_);
  }
}

// The three lists are merged by the numbers of their trace events.
void Monitor::observe(Observations& seen) {
  if (seen.lifecycle.empty() && faulty_.empty() &&
      (seen.operations.empty() || seen.facts.empty())) {  // nearly always
    for (const FactEvent& fact : seen.facts) listeners(fact.group).on_fact(fact, report_);
    for (const OpRecord& record : seen.operations)
      listeners(record.group).on_operation(record, report_);
    return seen.clear();
  }
  size_t f = 0, o = 0, l = 0;
  const auto event = [](const auto& list, size_t i) {
    return i < list.size() ? list[i].event : ~uint64_t{0};
  };
  while (f < seen.facts.size() || o < seen.operations.size() || l < seen.lifecycle.size()) {
    const uint64_t fact = event(seen.facts, f);
    const uint64_t operation = event(seen.operations, o);
    const uint64_t life = event(seen.lifecycle, l);
    if (fact < operation && fact < life) {
      const FactEvent& next = seen.facts[f++];
      if (!is_faulty(next.speaker)) listeners(next.group).on_fact(next, report_);
    } else if (operation < life) {
      const OpRecord& next = seen.operations[o++];
      if (faulty_.empty() || !is_faulty((*members_)[next.group].outside(next.client)))
        listeners(next.group).on_operation(next, report_);
    } else {
      on_lifecycle(seen.lifecycle[l++]);
    }
  }
  seen.clear();
}

void Monitor::broken(NodeId node, const std::string& what, uint64_t event, Time time) {
  broken({node, what, time, event});
}

void Monitor::broken(const NodeFailure& failure) {
  if (is_faulty(failure.node)) return;
  NodeId node = failure.node;
  const uint16_t group = node.valid() ? members_->of(node) : 0;
  if (node.valid()) node = (*members_)[group].inside(node);
  listeners(group);
  const bool named = !failure.property.empty();
  Violation violation{named ? failure.property : "no_exception", failure.what, failure.event,
                      failure.time, node};
  violation.kind = failure.is_assertion ? ViolationKind::assertion : ViolationKind::node_failure;
  report_.add(std::move(violation), signature_of(failure));
}

void Monitor::finish() {
  for (uint16_t g = 0; g < groups_.size(); ++g) listeners(g).finish(report_);
  for (const NodeId server : faulty_) {
    const Group& group = (*members_)[members_->of(server)];
    uint32_t faulty = 0;
    while (faulty < group.own_servers() && is_faulty(NodeId(group.first + faulty))) ++faulty;
    if (faulty < group.servers) continue;
    const std::string of_group = group.name.empty() ? "" : " of " + group.name;
    return report_.undecided(
        "nothing_to_check",
        "every server" + of_group + " is Byzantine, and properties count only honest ones");
  }
}

bool Monitor::goals_reached() {
  return std::all_of(groups_.begin(), groups_.end(),
                     [](GroupMonitor& group) { return group.goals_reached(); });
}

bool Monitor::is_exempt_from_deadline() const {
  return std::all_of(groups_.begin(), groups_.end(),
                     [](const GroupMonitor& group) { return group.is_exempt_from_deadline(); });
}

void Monitor::report_missed_goals(uint64_t event, Time now) {
  for (uint16_t g = 0; g < groups_.size(); ++g)
    listeners(g).report_missed_goals(event, now, report_);
}

std::map<std::string, uint64_t> Monitor::probes() const {
  std::map<std::string, uint64_t> out = report_.probes();
  for (const GroupMonitor& group : groups_) group.add_probes(out);
  return out;
}

}  // namespace ordain
