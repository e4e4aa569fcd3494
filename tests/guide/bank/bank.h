// Two-phase commit with a lock server: the parts that handlers.h and procedures.h have in common.
//
// A client sends its transaction to a shard, which coordinates it. The coordinator logs it, gets
// the locks of its keys, and collects the votes of all shards. It logs a commit and answers the
// client. Once all shards know the decision, it releases the locks. A restarted coordinator
// finishes the transactions in its log, and aborts those without a commit.
#pragma once

#include <ordain/client.h>
#include <ordain/history.h>
#include <ordain/property.h>

#include <algorithm>

namespace ordain::bank {

BOOST_DEFINE_ENUM_CLASS(Mutant, ignores_locks, releases_early, commits_on_timeout, forgets_commit)
BOOST_DEFINE_ENUM_CLASS(Area, locks, data, log)

struct Config : Planted<Mutant> {};
constexpr Duration kRetry = milliseconds(100), kTimeout = seconds(1);
constexpr Duration kLimit = seconds(3);  // of a client; longer than both of a coordinator's waits

struct Txn {
  NodeId client;
  uint64_t number = 0;
  friend auto operator<=>(const Txn&, const Txn&) = default;
};
BOOST_DESCRIBE_STRUCT(Txn, (), (client, number))

// The highest number of each client so far. A late request must not revive a transaction.
using Marks = std::map<NodeId, uint64_t>;
inline bool is_marked(Marks& marks, Txn txn) { return txn.number <= marks[txn.client]; }
inline void mark(Marks& marks, Txn txn) {
  if (!is_marked(marks, txn)) marks[txn.client] = txn.number;
}

struct Locks {
  std::map<uint64_t, Txn> owners;  // by key
  Marks released;

  // It takes all locks or none, so there is no deadlock.
  bool acquire(Txn txn, const Transaction& parts, const Config& config) {
    if (is_marked(released, txn)) return false;
    for (const TransactionPart& part : parts) {
      const bool is_taken = owners.contains(part.key) && owners[part.key] != txn;
      if (is_taken && !config.broken(Mutant::ignores_locks)) return false;
    }
    for (const TransactionPart& part : parts) owners[part.key] = txn;
    return true;
  }
  void release(Txn txn) {
    std::erase_if(owners, [&](const auto& lock) { return lock.second == txn; });
    mark(released, txn);
  }
};
BOOST_DESCRIBE_STRUCT(Locks, (), (owners, released))

struct Data {
  using Values = std::map<uint64_t, int64_t>;
  Values values;
  std::map<Txn, Values> prepared;   // the writes of each
  std::map<uint64_t, Txn> holders;  // by key; it checks the lock server
  Marks decided;

  // Fills in the reads of this shard's keys, and returns its vote.
  bool prepare(Txn txn, Transaction& parts, size_t shard, size_t shards) {
    if (is_marked(decided, txn)) return false;
    Values writes;
    for (TransactionPart& part : parts) {
      if (part.key % shards != shard) continue;
      SIM_ASSERT(holders.try_emplace(part.key, txn).first->second == txn);
      const Values& seen = writes.contains(part.key) ? writes : values;
      const bool exists = seen.contains(part.key);
      const TransactionPart found{part.kind, exists, part.key, exists ? seen.at(part.key) : 0};
      if (part.kind == PartKind::write) writes[part.key] = part.value;
      if (part.kind == PartKind::read) part = found;
      if (part.has_value != found.has_value || part.value != found.value) {
        if (part.kind == PartKind::compare) return false;
      }
    }
    prepared[txn] = writes;
    return true;
  }
  void decide(Txn txn, bool commits) {
    SIM_ASSERT(!commits || prepared.contains(txn) || is_marked(decided, txn));
    for (const auto& [key, value] : prepared[txn]) {
      if (commits) values[key] = value;
    }
    prepared.erase(txn);
    std::erase_if(holders, [&](const auto& held) { return held.second == txn; });
    mark(decided, txn);
  }
};
BOOST_DESCRIBE_STRUCT(Data, (), (values, prepared, holders, decided))

struct Log {
  std::map<Txn, bool> commits;  // of the transactions that are not finished
  Marks begun;

  bool begin(Txn txn) {
    if (is_marked(begun, txn)) return false;
    mark(begun, txn);
    commits[txn] = false;
    return true;
  }
};
BOOST_DESCRIBE_STRUCT(Log, (), (commits, begun))

// Copies the reads of one shard's keys from its vote.
inline void merge(Transaction& results, const Transaction& voted, size_t shard, size_t shards) {
  for (size_t i = 0; i < results.size(); ++i) {
    if (voted.begin()[i].key % shards == shard) results.begin()[i] = voted.begin()[i];
  }
}

struct Decided {
  Txn txn;
  bool commits = false;
};
BOOST_DESCRIBE_STRUCT(Decided, (), (txn, commits))

struct Atomic : Hears<Atomic, Decided> {
  static constexpr PropertyText kText{"atomic", "all shards decide alike"};
  void on(const Decided& fact, const FactEvent& at, Report& report) {
    if (commits.emplace(fact.txn, fact.commits).first->second != fact.commits)
      report.violated(name(), "a transaction is both committed and aborted", at);
  }
  std::map<Txn, bool> commits;
  BOOST_DESCRIBE_CLASS(Atomic, (), (commits), (), ())
};

inline void add_checks(Protocol& protocol) {
  protocol.core = [](const ClusterPlan& plan) { return plan.servers; };  // it needs every shard
  add_property<Atomic>(protocol);
  add_history_check(protocol, "strict-serializable");
  add_mutant(protocol, Mutant::ignores_locks, {"a lock is granted twice", "no_exception"});
  add_mutant(protocol, Mutant::releases_early, {"locks end before the writes", "no_exception"});
  add_mutant(protocol, Mutant::commits_on_timeout, {"no vote counts as yes", "no_exception"});
  add_mutant(protocol, Mutant::forgets_commit, {"a commit is not logged", "atomic"});
}

}  // namespace ordain::bank
