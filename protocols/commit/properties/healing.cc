#include "protocols/commit/properties/healing.h"

#include <utility>

#include "sim/base/text.h"
#include "sim/check/by_node.h"

namespace ordain::commit {

// An election in each group, a poll and two transactions, on a slow network.
std::string CheckedSites::too_short(Time now) const {
  constexpr Duration kLeastTime = seconds(2);
  if (now - began_at_ >= kLeastTime) return "";
  return "the liveness checks ran for only " + format_duration(now - began_at_);
}

void FreshTransactionCommits::on(const FreshCommitted& committed, const FactEvent& at,
                                 Report& report) {
  report.note_response();
  (committed.writes ? written_ : read_) = committed.sites;
  if (committed.writes) written_at_ = at.time;
}

void FreshTransactionCommits::on(const VotesRequested& request, const FactEvent&, Report&) {
  if (!sites_.required().empty() && request.participants.count() > 1)
    voting_[request.txn] = request.participants;
}

void FreshTransactionCommits::on(const Decided& decided, const FactEvent&, Report&) {
  const auto found = voting_.find(decided.txn);
  if (found == voting_.end()) return;
  if (decided.outcome == Outcome::commit) committing_.bits |= found->second.bits;
  voting_.erase(found);
}

std::string FreshTransactionCommits::pending() const {
  if (reached()) return "";
  if (reads_workload_ && covers(written_)) {
    return "since healing, not all reads of the workload's keys and of new keys at " +
           names_of(sites_.required()) + " have committed";
  }
  return std::string("no new transaction that ") + (covers(written_) ? "only reads" : "writes") +
         " at " + names_of(sites_.required()) + " has committed since healing";
}

// Where timeouts are barely long enough, a transaction over all sites commits, but rarely.
std::string FreshTransactionCommits::progress(Time now) const {
  constexpr int64_t kMargin = 4;
  if (std::string reason = sites_.too_short(now); !reason.empty()) return reason;
  if (!covers(written_)) {
    return covers(committing_) ? "each site commits only transactions that span fewer sites" : "";
  }
  const Duration took = written_at_ - sites_.began_at();
  if (now - written_at_ >= took * kMargin) return "";
  return "the transaction that writes at all sites took " + format_duration(took) + " to commit";
}

void LockTablesEmpty::on(const LockListed& lock, const FactEvent& at, Report&) {
  if (lock.of > 0) listing_[at.node].emplace(lock.key, lock.holder);
  if (lock.place < lock.of) return;
  const Entries listed = std::exchange(listing_[at.node], {});
  Entries& stale = stale_.try_emplace(at.node, listed).first->second;
  std::erase_if(stale, [&](const auto& entry) { return listed.count(entry) == 0; });
}

NodeId LockTablesEmpty::first_pending() const {
  NodeId out;
  sites_.required().for_each([&](NodeId site) {
    const auto found = stale_.find(site);
    if (!out.valid() && (found == stale_.end() || !found->second.empty())) out = site;
  });
  return out;
}

std::string LockTablesEmpty::pending() const {
  const NodeId site = first_pending();
  if (!site.valid()) return "";
  const auto found = stale_.find(site);
  if (found == stale_.end()) return name_of(site) + " has not listed its lock table";
  const auto& [key, holder] = *found->second.begin();
  const size_t others = found->second.size() - 1;
  return "the lock table of " + name_of(site) + " still has " + name_of(holder) + " on k" +
         std::to_string(key) + (others == 0 ? "" : ", and " + std::to_string(others) + " more");
}

GoalSubject LockTablesEmpty::pending_subject() const {
  const NodeId site = first_pending();
  const auto found = stale_.find(site);
  if (found == stale_.end()) return {site};
  const auto& [key, holder] = *found->second.begin();
  return {site, Fact::of(LockListed{key, holder})};
}

std::string LockTablesEmpty::pending_signature() const {
  return stale_.count(first_pending()) > 0 ? "stale_lock" : "not_listed";
}

}  // namespace ordain::commit
