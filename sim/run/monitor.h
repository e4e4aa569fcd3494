// The properties of a run at work: what the world has to show goes to the group that it is about.
#pragma once

#include <memory>
#include <vector>

#include "sim/check/node_states.h"
#include "sim/run/group_monitor.h"
#include "sim/world/world.h"

namespace ordain {

class Monitor {
 public:
  Monitor(const RunSpec& spec, const World& world);

  // Takes what the world has to show, in the order in which it happened.
  void observe(Observations& observations);
  // Of one group, in its numbers.
  void heal(uint16_t group, const std::vector<NodeId>& core);
  bool core_suffices(uint16_t group, const std::vector<NodeId>& core) const {
    return groups_[group].core_suffices(core);
  }
  const GroupMonitor& of(uint16_t group) const { return groups_[group]; }
  bool is_exempt_from_deadline() const;  // every pending goal is
  void finish();
  void diagnose_violations(const World& world);  // see Property::diagnose_violation()

  // Whether there are state invariants, for which check_states() must follow each step.
  bool reads_states() const { return reads_states_; }
  void check_states(const World& world);
  // A failure is ignored if `step_continues` returns true.
  void check_states(const std::vector<InspectedNode>& nodes, uint64_t event, Time time,
                    const std::function<bool()>& step_continues = {});

  // These are about the invariants that must come to hold after healing, and keep holding.
  bool has_eventual_invariants() const { return !eventual_.empty(); }
  bool eventual_invariants_hold() const;
  Duration holding_time(Duration usual) const;

  // A node's code threw; no node: the run itself did.
  void broken(NodeId node, const std::string& what, uint64_t event, Time time);
  void broken(const NodeFailure& failure);

  bool goals_reached();  // every `eventually` property holds
  // Reports each goal that was missed as a violation, with what is still pending.
  void report_missed_goals(uint64_t event, Time now);

  Report& report() { return report_; }
  const Report& report() const { return report_; }
  // Every probe of the properties, with how often it was hit; 0 for those never hit.
  std::map<std::string, uint64_t> probes() const;

 private:
  GroupMonitor& listeners(uint16_t group);
  void on_lifecycle(const LifecycleEvent& change);
  bool is_faulty(NodeId node) const;
  void inspect(const World& world);  // sets `inspected_`
  void inspect_for_idleness(const World& world);
  std::vector<InspectedNode> hide_faulty(std::vector<InspectedNode> nodes) const;

  std::shared_ptr<const Groups> members_;
  std::vector<GroupMonitor> groups_;
  Report report_;
  bool reads_states_ = false;
  bool checks_idleness_ = false;
  std::vector<std::pair<uint16_t, size_t>> eventual_;  // the healed ones, by group and index
  std::vector<NodeId> faulty_;                         // the Byzantine servers
  // These two are kept between steps only for their memory.
  std::vector<InspectedNode> inspected_;
  std::vector<const Pending*> messages_;
};

}  // namespace ordain
