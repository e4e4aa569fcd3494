// Applies a scenario's MaxDown, and knows which servers are still recovering.
#pragma once

#include <functional>
#include <set>

#include "sim/fault/targets.h"

namespace ordain::detail {

class DownLimit {
 public:
  using IsUnavailable = std::function<bool(NodeId)>;

  DownLimit(MaxDown limit, uint32_t nodes);

  void note_restart(uint16_t group, NodeId node, Time now);
  bool awaits_fact(NodeId node) const {
    return !recovered_at_.empty() && recovered_at_[node.value] == Time::max();
  }
  void note_fact(uint16_t group, NodeId node, const Fact& fact, Time now);  // that it awaits
  bool is_recovering(uint16_t group, NodeId node, bool is_damaged, Time now) const;

  // Returns how many more servers of the group may stop.
  uint32_t room(const Group& group, const IsUnavailable& is_unavailable) const;
  // Returns the targets that may stop. If it spares one, the rule is among limited_rules().
  std::vector<NodeId> admit(const std::vector<NodeId>& targets, StrikeId id, const Groups& groups,
                            const IsUnavailable& is_unavailable);
  const std::set<uint32_t>& limited_rules() const { return limited_rules_; }

 private:
  const FactType* recovery_fact(uint16_t group) const;

  std::vector<Time> recovered_at_;  // by node; Time::max(): at its fact. Empty if nothing needs it
  MaxDown limit_;
  std::set<uint32_t> limited_rules_;
};

}  // namespace ordain::detail
