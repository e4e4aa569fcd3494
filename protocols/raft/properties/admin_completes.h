// Liveness as the operator sees it: the request that it resumes after healing (operator.h) is
// completed, unless the committed configuration rules it out.
#pragma once

#include <optional>

#include "protocols/raft/facts.h"
#include "protocols/raft/operator.h"
#include "protocols/raft/properties/setting.h"
#include "sim/check/hears.h"

namespace ordain::raft {

class AdminCompletes
    : public Hears<AdminCompletes, AdminAsked, AdminEnded, AdminResumed, ConfigCommitted> {
 public:
  static constexpr PropertyText kText{
      "admin_completes", "after healing, the operator's last unfinished request completes",
      PropertyKind::eventually};
  explicit AdminCompletes(const Setting& setting);
  void on(const AdminAsked& asked, const FactEvent& at, Report& report);
  void on(const AdminEnded& ended, const FactEvent& at, Report& report);
  void on(const AdminResumed& resumed, const FactEvent& at, Report& report);
  void on(const ConfigCommitted& committed, const FactEvent& at, Report& report);
  bool needs_after_healing(NodeId node, const std::vector<NodeId>& healthy) const override;
  bool is_exempt_from_deadline() const override { return true; }
  bool reached() const override { return !resumed_ || !is_possible(*resumed_); }
  std::string pending() const override;
  std::string pending_signature() const override;

 private:
  bool is_possible(const AdminResumed& request) const;

  OperatorConfig schedule_;
  uint32_t fewest_voters_;
  NodeId operator_;
  uint64_t unfinished_ = 0;
  std::optional<AdminResumed> resumed_;
  ServerSet voters_;  // of the latest committed configuration
  uint64_t voters_index_ = 0;
};

}  // namespace ordain::raft
