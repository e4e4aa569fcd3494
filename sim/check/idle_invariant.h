// An eventual invariant of an idle cluster, such as "only heartbeats are in flight".
//
// It applies only if healing has kept every server, with its data: a correct node may retry forever
// for one that is gone. The cluster is not idle while its clients still issue operations, or while
// another liveness property is pending.
#pragma once

#include "sim/check/eventual_invariant.h"

namespace ordain {

class IdleInvariant final : public PropertyOf<IdleInvariant, EventualInvariant> {
 public:
  // With `keeps_operator`, healing keeps the nodes after the clients whenever the check applies.
  IdleInvariant(std::string name, StateInvariant::Check check, uint32_t servers,
                bool keeps_operator);

  bool wants_operations() const override { return true; }
  void on_operation(const OpRecord& record, Report& report) override;
  bool needs_after_healing(NodeId /*node*/, const std::vector<NodeId>& healthy) const override {
    return keeps_operator_ && healthy.size() == servers_;
  }
  bool is_exempt_from_deadline() const override { return true; }
  std::string progress(Time now) const override;

 private:
  uint32_t servers_;
  bool keeps_operator_;
  std::optional<Time> first_operation_;  // after healing
  Time last_operation_;
};

}  // namespace ordain
