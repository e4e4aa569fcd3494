#include "protocols/paxos/proposal_summary.h"

#include <string>

namespace ordain::paxos {

bool ProposalSummary::count_operation(const OpEvent& op) {
  if (op.phase == OpPhase::invoke && op.function == Function::cas) ++proposals_;
  if (op.phase == OpPhase::ok) ++answered_;  // the cas, or else its read
  if (op.phase == OpPhase::failed) ++lost_;
  return true;
}

std::vector<SummaryLine> ProposalSummary::lines() const {
  if (proposals_ == 0) return {};
  std::string text = std::to_string(proposals_) +
                     (proposals_ == 1 ? " proposal: " : " proposals: ") +
                     std::to_string(answered_ - lost_) + " succeeded";
  if (lost_ > 0) text += ", " + std::to_string(lost_) + " lost to another value";
  if (proposals_ > answered_)
    text += ", " + std::to_string(proposals_ - answered_) + " with unknown outcome";
  return {{"clients", text}};
}

}  // namespace ordain::paxos
