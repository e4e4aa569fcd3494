// Liveness properties that rest on the client's checks after healing (protocols/commit/client.h):
// the sites can still commit, and their lock tables keep no old entry.
#pragma once

#include <map>
#include <set>

#include "protocols/commit/facts.h"
#include "sim/check/hears.h"

namespace ordain::commit {

struct ClusterSize {
  uint32_t servers = 0;
  uint32_t needed = 0;          // for the protocol to make progress
  bool reads_workload = false;  // the check's reads include keys of the workload
};

// Tracks which sites the checks must reach.
class CheckedSites {
 public:
  explicit CheckedSites(const ClusterSize& size) : size_(size) {}
  void heal(const std::vector<NodeId>& core) {
    healed_ = NodeBits::of(core) & NodeBits::first(size_.servers);
  }
  void on(const LivenessCheckBegan& began, const FactEvent& at) {
    polled_ = began.sites;
    began_at_ = at.time;
  }
  void on(const Halted&, const FactEvent& at) { halted_.add(at.node); }
  Time began_at() const { return began_at_; }
  // Returns why the liveness phase is too short for the checks to fail in, or "".
  std::string too_short(Time now) const;

  // Returns the polled sites that are healed and not halted. Returns none if no client makes the
  // checks, or if so many servers are missing that the protocol may block.
  NodeBits required() const {
    const NodeBits running{healed_.bits & ~halted_.bits};
    return running.count() >= size_.needed ? running & polled_ : NodeBits{};
  }

 private:
  ClusterSize size_;
  NodeBits healed_;
  NodeBits polled_;
  NodeBits halted_;
  Time began_at_;
};

class FreshTransactionCommits : public Hears<FreshTransactionCommits, LivenessCheckBegan, Halted,
                                             FreshCommitted, VotesRequested, Decided> {
 public:
  static constexpr PropertyText kText{"fresh_transaction_commits",
                                      "after healing, a new write transaction and a new read-only "
                                      "transaction over all running sites commit",
                                      PropertyKind::eventually};
  explicit FreshTransactionCommits(const ClusterSize& size)
      : sites_(size), reads_workload_(size.reads_workload) {}
  void on(const auto& fact, const FactEvent& at, Report&) { sites_.on(fact, at); }
  void on(const FreshCommitted& committed, const FactEvent& at, Report&);
  void on(const VotesRequested& request, const FactEvent& at, Report&);
  void on(const Decided& decided, const FactEvent& at, Report&);
  void on_heal(const std::vector<NodeId>& core) override { sites_.heal(core); }
  bool reached() const override { return covers(written_) && covers(read_); }
  std::string pending() const override;
  std::string pending_signature() const override { return covers(written_) ? "read" : "write"; }
  std::string progress(Time now) const override;

 private:
  bool covers(NodeBits sites) const { return (sites & sites_.required()) == sites_.required(); }

  CheckedSites sites_;
  bool reads_workload_;
  NodeBits written_;
  NodeBits read_;
  Time written_at_;
  std::map<Txn, NodeBits> voting_;  // distributed transactions since healing: their participants
  NodeBits committing_;             // participants of those that committed
};

// A busy site never has an empty table, so each entry of its first listing has to disappear.
class LockTablesEmpty : public Hears<LockTablesEmpty, LivenessCheckBegan, Halted, LockListed> {
 public:
  static constexpr PropertyText kText{
      "lock_tables_empty",
      "after healing, each site's lock table becomes empty, apart from newer transactions",
      PropertyKind::eventually};
  explicit LockTablesEmpty(const ClusterSize& size) : sites_(size) {}
  void on(const auto& fact, const FactEvent& at, Report&) { sites_.on(fact, at); }
  void on(const LockListed& lock, const FactEvent& at, Report&);
  void on_heal(const std::vector<NodeId>& core) override { sites_.heal(core); }
  bool reached() const override { return !first_pending().valid(); }
  std::string pending() const override;
  GoalSubject pending_subject() const override;
  std::string pending_signature() const override;
  std::string progress(Time now) const override { return sites_.too_short(now); }

 private:
  using Entries = std::set<std::pair<uint64_t, Txn>>;  // by key
  NodeId first_pending() const;

  CheckedSites sites_;
  std::map<NodeId, Entries> listing_;  // that is not complete yet
  std::map<NodeId, Entries> stale_;    // entries that were in every listing
};

}  // namespace ordain::commit
