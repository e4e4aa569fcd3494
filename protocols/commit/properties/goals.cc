#include "protocols/commit/properties/goals.h"

#include "sim/base/strings.h"
#include "sim/check/by_node.h"

namespace ordain::commit {
namespace {

void forget(NodeId site, std::set<std::pair<NodeId, Txn>>& from) {
  from.erase(from.lower_bound({site, Txn(0)}), from.upper_bound({site, Txn()}));
}

// "n1: t3, t7; n2: t3".
std::string listed(const std::set<std::pair<NodeId, Txn>>& owed) {
  std::string out;
  NodeId last;
  for (const auto& [site, txn] : owed) {
    if (site != last) out += (out.empty() ? "" : "; ") + name_of(site) + ": ";
    if (site == last) out += ", ";
    out += name_of(txn);
    last = site;
  }
  return out;
}

}  // namespace

void Termination::on(const Voted& voted, const FactEvent& at, Report&) {
  if (voted.vote == Vote::yes && !speakers.late(at)) uncertain.insert({at.node, voted.txn});
}

void Termination::on(const Decided& decided, const FactEvent& at, Report&) {
  uncertain.erase({at.node, decided.txn});
  owed.erase({at.node, decided.txn});
}

void Termination::on(const Recovered& recovered, const FactEvent& at, Report&) {
  if (!speakers.take_over(recovered, at)) return;
  if (latest_restart(at.node) != RestartKind::unobserved) return;
  forget(at.node, uncertain);
  forget(at.node, owed);
}

void Termination::on(const InDoubt& doubt, const FactEvent& at, Report&) {
  if (speakers.late(at)) return;
  uncertain.insert({at.node, doubt.txn});
  if (healed) owed.insert({at.node, doubt.txn});
}

void Termination::on_heal(const std::vector<NodeId>& core) {
  healed = true;
  for (const auto& one : uncertain) {
    if (is_listed(one.first, core)) owed.insert(one);
  }
}

std::string Termination::pending() const {
  return owed.empty() ? "" : "no decision at " + listed(owed);
}

GoalSubject Termination::pending_subject() const {
  if (owed.empty()) return {};
  return {owed.begin()->first, Fact::of(Voted{owed.begin()->second, Vote::yes})};
}

void LocksReleased::on(const WorkBegan& began, const FactEvent& at, Report&) {
  if (!speakers.late(at)) holders.insert({at.node, began.txn});
}

void LocksReleased::on(const RolledBack& rolled_back, const FactEvent& at, Report&) {
  ended(at.node, rolled_back.txn);
}

void LocksReleased::on(const Voted& voted, const FactEvent& at, Report&) {
  if (voted.vote != Vote::yes) ended(at.node, voted.txn);
}

void LocksReleased::on(const Decided& decided, const FactEvent& at, Report&) {
  ended(at.node, decided.txn);
}

void LocksReleased::ended(NodeId site, Txn txn) {
  holders.erase({site, txn});
  owed.erase({site, txn});
}

// Only what was prepared comes back with its locks.
void LocksReleased::on(const Recovered& recovered, const FactEvent& at, Report&) {
  if (!speakers.take_over(recovered, at)) return;
  forget(at.node, holders);
  forget(at.node, owed);
}

void LocksReleased::on(const InDoubt& doubt, const FactEvent& at, Report&) {
  if (speakers.late(at)) return;
  holders.insert({at.node, doubt.txn});
  if (healed) owed.insert({at.node, doubt.txn});
}

void LocksReleased::on_heal(const std::vector<NodeId>& core) {
  healed = true;
  for (const auto& holder : holders) {
    if (is_listed(holder.first, core)) owed.insert(holder);
  }
}

std::string LocksReleased::pending() const {
  return owed.empty() ? "" : "locks held at " + listed(owed);
}

GoalSubject LocksReleased::pending_subject() const {
  if (owed.empty()) return {};
  return {owed.begin()->first, Fact::of(WorkBegan{owed.begin()->second, kNoNode})};
}

}  // namespace ordain::commit
