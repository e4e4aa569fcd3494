// Describes a cluster's quorums, unless they are the majorities of all servers.
#pragma once

#include "protocols/paxos/quorums.h"
#include "sim/check/summary.h"

namespace ordain::paxos {

class QuorumSummary : public ordain::detail::BundledSummary {
 public:
  explicit QuorumSummary(Quorums (*quorums)(const ClusterPlan&)) : quorums_(quorums) {}

  bool reads_facts() const override { return false; }
  void on_fact(const FactEvent& /*event*/) override {}
  std::vector<SummaryLine> lines() const override { return {}; }

  std::string preface(const ClusterPlan& plan) const override;  // in registration.cc

 private:
  Quorums (*quorums_)(const ClusterPlan&);
};

}  // namespace ordain::paxos
