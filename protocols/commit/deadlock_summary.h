// Counts a run's deadlocks and prints the first wait-for cycles with their victims.
//
// The cycles are rebuilt from LockAwaited facts. A fact names only one holder, so the graph lacks
// some edges: each printed cycle is real, but some deadlocks are only counted.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "protocols/commit/facts.h"
#include "sim/check/summary.h"

namespace ordain::commit {

class DeadlockSummary : public ordain::detail::BundledSummary {
 public:
  void on_fact(const FactEvent& event) override;
  void on_lifecycle(NodeId node, Lifecycle change, Time time) override;
  [[nodiscard]] std::vector<SummaryLine> lines() const override;

 private:
  // Returns the edges from `from` to `victim` as text, or "" if no path is known.
  std::string path(Txn from, Txn victim, std::set<Txn>& visited) const;
  // Removes the edges that end when `txn` releases its locks at `site`.
  void release(Txn txn, NodeId site);

  std::map<std::pair<Txn, NodeId>, LockAwaited> waits_;  // by waiter and site
  std::vector<std::string> cycles_;
  uint64_t victims_ = 0;
};

}  // namespace ordain::commit
