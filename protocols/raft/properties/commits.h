// What may be said of the commit index from the facts alone.
#pragma once

#include "protocols/raft/facts.h"
#include "protocols/raft/properties/ghost_log.h"
#include "protocols/raft/properties/log_configurations.h"
#include "protocols/raft/properties/setting.h"
#include "sim/check/by_node.h"
#include "sim/check/hears.h"

namespace ordain::raft {

// The meaning of committing. The quorum is one of the latest configuration in the leader's log.
struct CommitTruth : Hears<CommitTruth, Appended, Truncated, Committed, Recovered,
                           SnapshotInstalled, ConfigAppended, Configured> {
  static constexpr PropertyText kText{
      "commit_truth", "a leader commits an entry only when it is durable on a quorum"};
  explicit CommitTruth(const Setting& setting) : configurations(setting.servers) {}
  void on(const Committed& commit, const FactEvent& at, Report& report);
  void on(const Appended&, const FactEvent& at, Report&) { logs[at.node].on_fact(at.fact); }
  void on(const auto&, const FactEvent& at, Report&) {
    logs[at.node].on_fact(at.fact, commit_index[at.node]);
    configurations.on_fact(at);
    if (at.fact.is<Recovered>()) commit_index[at.node] = 0;
  }

  LogConfigurations configurations;
  ByNode<GhostLog> logs;
  ByNode<uint64_t> commit_index;
  BOOST_DESCRIBE_CLASS(CommitTruth, (), (configurations, logs, commit_index), (), ())
};

struct CommitOwnTerm : Hears<CommitOwnTerm, Committed> {
  static constexpr PropertyText kText{
      "commit_own_term", "a leader commits only current-term entries by counting replicas (5.4.2)"};
  void on(const Committed& commit, const FactEvent& at, Report& report);
};

struct CommitMonotonic : Hears<CommitMonotonic, Committed, Recovered> {
  static constexpr PropertyText kText{
      "commit_monotonic", "commitIndex never decreases, except at a restart (Figure 2)"};
  void on(const Committed& commit, const FactEvent& at, Report& report);
  void on(const Recovered&, const FactEvent& at, Report&) { commit_index[at.node] = 0; }

  ByNode<uint64_t> commit_index;
  BOOST_DESCRIBE_CLASS(CommitMonotonic, (), (commit_index), (), ())
};

struct CommittedKept : Hears<CommittedKept, Truncated> {
  static constexpr PropertyText kText{
      "committed_kept", "a server never truncates an entry that it knows to be committed (5.3)"};
  void on(const Truncated& cut, const FactEvent& at, Report& report);
};

}  // namespace ordain::raft
