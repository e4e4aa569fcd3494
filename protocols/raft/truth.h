// The statements of Raft (sim/check/statements.h).
#pragma once

#include "protocols/raft/facts.h"
#include "sim/check/statements.h"

namespace ordain::raft {

// As for Leader Completeness, an entry is committed once any server has reported that.
inline TruthRule committed_entries(const ClusterPlan& /*plan*/, Statements& /*initial*/) {
  return [prefix = statement::CommittedPrefix{}](const FactEvent& event, Statements& now) mutable {
    if (!event.fact.is<Committed>() || event.fact.as<Committed>().index <= prefix.index) return;
    now.remove(prefix);
    prefix.index = event.fact.as<Committed>().index;
    now.add(prefix);
  };
}

}  // namespace ordain::raft
