// Describes a cluster's quorums, unless they are the majorities of all servers.
#pragma once

#include "protocols/paxos/quorums.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/protocol.h"

namespace ordain::paxos {

class QuorumSummary : public ordain::detail::BundledSummary {
 public:
  explicit QuorumSummary(Quorums (*quorums)(const ClusterPlan&)) : quorums_(quorums) {}

  bool reads_facts() const override { return false; }
  void on_fact(const FactEvent& /*event*/) override {}
  std::vector<SummaryLine> lines() const override { return {}; }

  std::string preface(const ClusterPlan& plan) const override {
    const Quorums sizes = quorums_(plan);
    const bool are_all = sizes.acceptors == plan.servers;
    const bool is_flexible = sizes.q1 != sizes.q2 || sizes.q1 != majority_of(sizes.acceptors);
    if (are_all && !is_flexible) return "";
    std::vector<std::string> acceptors;
    for (uint32_t i = plan.servers - sizes.acceptors; i < plan.servers; ++i)
      acceptors.push_back(ordain::name_of(NodeId(i)));
    return (are_all ? "" : "The acceptors are only " + join(acceptors, ", ") + ". ") +
           (is_flexible ? "Flexible quorums replace majorities: a" : "A") + " ballot needs " +
           count(sizes.q1, "promise") + ", and then " + count(sizes.q2, "accept") +
           (sizes.fast > 0 ? ", or " + std::to_string(sizes.fast) + " if it is fast." : ".");
  }

 private:
  Quorums (*quorums_)(const ClusterPlan&);
};

}  // namespace ordain::paxos
