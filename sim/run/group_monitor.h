// The properties of one group at work: each fact goes to those that subscribed to its type. A
// value, so that a run can be copied half way with the ledgers of its properties.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/check/livelock.h"
#include "sim/check/property.h"
#include "sim/core/restart_evidence.h"
#include "sim/run/run_spec.h"

namespace ordain {

class GroupMonitor {
 public:
  explicit GroupMonitor(const GroupSpec& spec);
  GroupMonitor(const GroupMonitor& other);
  GroupMonitor& operator=(const GroupMonitor& other);
  GroupMonitor(GroupMonitor&&) = default;
  GroupMonitor& operator=(GroupMonitor&&) = default;

  void on_fact(const FactEvent& event, Report& report);
  void on_operation(const OpRecord& record, Report& report);
  void on_lifecycle(NodeId node, Lifecycle change, const FactEvent& place, Report& report);
  void on_byzantine(NodeId server);
  void note_restart(NodeId node, RestartKind kind);

  void heal(const std::vector<NodeId>& core);
  bool core_suffices(const std::vector<NodeId>& core) const;
  bool needs_after_healing(NodeId node, const std::vector<NodeId>& healthy) const;
  bool is_exempt_from_deadline() const;  // every pending goal is
  void finish(Report& report);

  void note_change() { news_ = true; }  // of a goal that reads states
  bool goals_reached();                 // every `eventually` property holds
  // Reports each goal that was missed as a violation, with what is still pending.
  void report_missed_goals(uint64_t event, Time now, Report& report) const;

  void add_probes(std::map<std::string, uint64_t>& out) const;  // 0 for each that is new
  const std::vector<std::unique_ptr<Property>>& properties() const { return properties_; }
  // The numbers of the properties that were state invariants at the start.
  const std::vector<size_t>& invariants() const { return invariants_; }

 private:
  // Who hears of a type of facts: `count` entries of listeners_ from `first` on.
  struct Subscription {
    const FactType* type = nullptr;
    uint32_t first = 0;
    uint32_t count = 0;
  };
  void subscribe();
  Subscription& subscription(const FactType* type);

  std::vector<std::unique_ptr<Property>> properties_;
  std::vector<Subscription> subscriptions_;  // a hash table: facts are told often
  std::vector<uint32_t> listeners_;          // numbers of properties
  std::vector<size_t> operation_watchers_, goals_, invariants_;
  bool healed_ = false;
  bool reached_ = false;                     // as it was known last,
  bool news_ = true;                         // and whether anything has happened since
  LivelockDetector livelock_;                // fed after healing, told with a missed goal
  std::vector<size_t> need_honest_servers_;  // numbers of properties
  // The properties with RestartEvidence. Most runs are short, so the first restart finds them.
  std::optional<std::vector<size_t>> restart_watchers_;
};

// The type's place, or the free one where it would stand. Half of all are free.
inline GroupMonitor::Subscription& GroupMonitor::subscription(const FactType* type) {
  const size_t mask = subscriptions_.size() - 1;
  size_t at = type->tag & mask;
  while (subscriptions_[at].type != type && subscriptions_[at].type != nullptr)
    at = (at + 1) & mask;
  return subscriptions_[at];
}

// Inline in the monitor's loop: every fact of a run comes by.
[[gnu::always_inline]] inline void GroupMonitor::on_fact(const FactEvent& event, Report& report) {
  news_ = true;
  if (healed_) livelock_.on_fact(event);
  const Subscription heard = subscription(event.fact.type);
  const uint32_t* const first = listeners_.data() + heard.first;
  for (const uint32_t* at = first; at != first + heard.count; ++at) {
    const detail::UserCode running("the property", *properties_[*at]);
    try {
      properties_[*at]->on_fact(event, report);
    } catch (const std::exception& error) {
      detail::rethrow_from(*properties_[*at], error);
    }
  }
}

}  // namespace ordain
