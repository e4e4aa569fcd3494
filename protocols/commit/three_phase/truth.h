// The statements of three-phase commit (sim/check/statements.h).
#pragma once

#include "protocols/commit/three_phase/facts.h"
#include "sim/check/statements.h"

namespace ordain::three_phase {

// A site in doubt is not blocked once it runs the termination protocol, or follows one that does.
inline TruthRule termination_unblocks(const ClusterPlan& /*plan*/, Statements& /*initial*/) {
  return [](const FactEvent& event, Statements& now) {
    const auto unblock = [&](commit::Txn txn) {
      now.remove(statement::Blocked{txn.value}, event.node);
    };
    if (event.fact.is<TookOver>()) unblock(event.fact.as<TookOver>().txn);
    if (event.fact.is<PreCommitted>()) unblock(event.fact.as<PreCommitted>().txn);
    if (event.fact.is<PreAborted>()) unblock(event.fact.as<PreAborted>().txn);
  };
}

}  // namespace ordain::three_phase
