// Counts the clients' proposals. The history records each as a cas, and adds a read of the chosen
// value unless the cas succeeds (client.cc), so it has more operations than there were proposals.
#pragma once

#include <cstdint>
#include <vector>

#include "protocols/paxos/quorum_summary.h"

namespace ordain::paxos {

class ProposalSummary : public QuorumSummary {
 public:
  using QuorumSummary::QuorumSummary;
  bool count_operation(const OpEvent& op) override;
  std::vector<SummaryLine> lines() const override;

 private:
  uint64_t proposals_ = 0, answered_ = 0, lost_ = 0;
};

}  // namespace ordain::paxos
