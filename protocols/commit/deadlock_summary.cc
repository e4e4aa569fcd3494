#include "protocols/commit/deadlock_summary.h"

#include "sim/base/text.h"
#include "sim/check/by_node.h"

namespace ordain::commit {
namespace {

constexpr size_t kMostCyclesShown = 3;

}  // namespace

void DeadlockSummary::on_fact(const FactEvent& event) {
  const Fact& fact = event.fact;
  if (fact.is<LockAwaited>()) {
    const auto awaited = fact.as<LockAwaited>();
    if (cycles_.size() < kMostCyclesShown) waits_[{awaited.txn, event.node}] = awaited;
  } else if (fact.is<Decided>()) {
    release(fact.as<Decided>().txn, event.node);
  } else if (fact.is<Voted>()) {
    // A transaction that votes waits for no lock, so it is in no cycle.
    release(fact.as<Voted>().txn, event.node);
  } else if (fact.is<RolledBack>()) {
    const auto undone = fact.as<RolledBack>();
    if (undone.reason == Reason::deadlock) {
      ++victims_;
      std::set<Txn> visited;
      const std::string cycle = path(undone.txn, undone.txn, visited);
      if (!cycle.empty() && cycles_.size() < kMostCyclesShown) {
        cycles_.push_back("at " + format_seconds(event.time.ns) + ", " + cycle +
                          "; the victim is " + name_of(undone.txn));
      }
    }
    release(undone.txn, event.node);
  }
}

void DeadlockSummary::on_lifecycle(NodeId node, Lifecycle change, Time /*time*/) {
  if (change != Lifecycle::crashed) return;
  std::erase_if(waits_, [&](const auto& wait) { return wait.first.second == node; });
}

void DeadlockSummary::release(Txn txn, NodeId site) {
  std::erase_if(waits_, [&](const auto& wait) {
    return wait.first.second == site && (wait.second.txn == txn || wait.second.holder == txn);
  });
}

std::string DeadlockSummary::path(Txn from, Txn victim, std::set<Txn>& visited) const {
  if (!visited.insert(from).second) return "";
  for (const auto& [waiter, wait] : waits_) {
    if (wait.txn != from) continue;
    std::string edge = name_of(from) + " waits for " + name_of(wait.holder) + " (k" +
                       std::to_string(wait.key) + " at " + name_of(waiter.second) + ")";
    if (wait.holder == victim) return edge;
    const std::string rest = path(wait.holder, victim, visited);
    if (!rest.empty()) return edge.append(", ").append(rest);
  }
  return "";
}

std::vector<SummaryLine> DeadlockSummary::lines() const {
  if (victims_ == 0) return {};
  std::vector<SummaryLine> out = {
      {"deadlocks",
       std::to_string(victims_) + (victims_ == 1 ? " victim" : " victims") + " aborted"}};
  for (const std::string& cycle : cycles_) out.push_back({"cycle", cycle});
  return out;
}

}  // namespace ordain::commit
