// Leader Completeness (Figure 3): every leader holds all entries that were committed in earlier
// terms.
//
// Only entries committed in terms below the new leader's are compared: a delayed vote may elect the
// leader of an older term after a newer one has committed, and that leader need not know of it. The
// term in which an entry was committed is at most that of any server that has learnt of it.
//
// The paper compares terms, not times, so a commit is also compared with the logs that the leaders
// of later terms had when they were elected.
#pragma once

#include <map>
#include <set>

#include "protocols/raft/facts.h"
#include "protocols/raft/properties/ghost_log.h"
#include "protocols/raft/properties/prefix_tree.h"
#include "protocols/raft/properties/setting.h"
#include "sim/check/by_node.h"
#include "sim/check/hears.h"

namespace ordain::raft {

struct LeaderCompleteness : Hears<LeaderCompleteness, Appended, Truncated, Committed, Elected,
                                  Recovered, SnapshotInstalled> {
  static constexpr PropertyText kText{
      "leader_completeness",
      "an entry committed in a term is in the logs of the leaders of all later terms (Figure 3)"};
  struct Commit {
    uint64_t index = 0;
    uint64_t prefix_hash = 0;
    BOOST_DESCRIBE_CLASS(Commit, (), (index, prefix_hash), (), ())
  };
  LeaderCompleteness() = default;
  explicit LeaderCompleteness(const Setting& setting);
  void finish(Report& report) override;
  bool encode(Encoder& out) const override;
  void on(const Appended& entry, const FactEvent& at, Report&);
  void on(const Elected& won, const FactEvent& at, Report& report);
  void on(const Committed& commit, const FactEvent& at, Report& report);
  void on(const auto&, const FactEvent& at, Report&) {
    logs[at.node].on_fact(at.fact, commit_index[at.node]);
    if (at.fact.is<Recovered>()) commit_index[at.node] = 0;
  }

  ByNode<GhostLog> logs;
  ByNode<uint64_t> commit_index;
  std::map<uint64_t, Commit> highest;  // by the term of the server that reported the commit
  BOOST_DESCRIBE_CLASS(LeaderCompleteness, (), (logs, commit_index, highest), (), ())

 private:
  struct Leader {
    Commit log;  // its end
    NodeId node;
  };
  void lacks(const Leader& leader, uint64_t term, const Commit& commit, const FactEvent& at,
             Report& report) const;

  bool only_at_elections_ = false;
  bool defers_ = false;
  Report deferred_;
  PrefixTree prefixes_;
  std::multimap<uint64_t, Leader> leaders_;  // by term
  Commit longest_;                           // of `highest`, whose others are its prefixes
  // By term, the indexes and hashes of the commits that conflict with `longest_`.
  std::map<uint64_t, std::set<std::pair<uint64_t, uint64_t>>> conflicting_;
};

}  // namespace ordain::raft
