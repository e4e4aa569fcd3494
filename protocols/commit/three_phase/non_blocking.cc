#include "protocols/commit/three_phase/non_blocking.h"

#include "sim/check/by_node.h"

namespace ordain::three_phase {

using commit::Decided;
using commit::Outcome;
using commit::Vote;
using commit::Voted;

void NonBlocking::on(const Voted& voted, const FactEvent& at, Report& report) {
  if (!judges || voted.vote != Vote::yes) return;
  uncertain.insert({voted.txn, at.node});
  if (!committed.contains(voted.txn)) return;
  report.violated(name(),
                  name_of(at.node) + " becomes uncertain about " + name_of(voted.txn) +
                      ", which has already committed",
                  at);
}

void NonBlocking::on(const PreCommitted& moved, const FactEvent& at, Report&) {
  uncertain.erase({moved.txn, at.node});
}

void NonBlocking::on(const Decided& decided, const FactEvent& at, Report& report) {
  uncertain.erase({decided.txn, at.node});
  if (judges && decided.outcome == Outcome::commit) committed.insert(decided.txn);
  const auto first = uncertain.lower_bound({decided.txn, NodeId(0)});
  const bool anybody = first != uncertain.end() && first->first == decided.txn;
  if (decided.outcome != Outcome::commit || !anybody) return;
  report.violated(name(),
                  name_of(at.node) + " commits " + name_of(decided.txn) + " while " +
                      name_of(first->second) + " is uncertain",
                  at);
}

void NonBlocking::on_lifecycle(NodeId node, Lifecycle what, const FactEvent&, Report&) {
  if (what != Lifecycle::crashed) return;
  for (auto at = uncertain.begin(); at != uncertain.end();) {
    at = at->second == node ? uncertain.erase(at) : std::next(at);
  }
}

}  // namespace ordain::three_phase
