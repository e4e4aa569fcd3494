// What a leader believes of the servers' logs (Figure 2's next_index and match_index).
#pragma once

#include "protocols/raft/facts.h"
#include "protocols/raft/properties/ghost_log.h"
#include "sim/check/by_node.h"
#include "sim/check/hears.h"

namespace ordain::raft {

struct MatchMonotonic : Hears<MatchMonotonic, Matched, ConfigAppended> {
  static constexpr PropertyText kText{
      "match_monotonic", "matchIndex never decreases during a leader's term (Figure 2)"};
  struct Believed {
    uint64_t term = 0;
    uint64_t index = 0;
    BOOST_DESCRIBE_CLASS(Believed, (), (term, index), (), ())
  };
  void on(const Matched& matched, const FactEvent& at, Report& report);
  // A server that comes back into a configuration starts from nothing.
  void on(const ConfigAppended&, const FactEvent& at, Report&) { believed[at.node] = {}; }

  ByNode<ByNode<Believed>> believed;  // by leader and follower
  BOOST_DESCRIBE_CLASS(MatchMonotonic, (), (believed), (), ())
};

struct NextGtMatch : Hears<NextGtMatch, Matched> {
  static constexpr PropertyText kText{"next_gt_match",
                                      "nextIndex is always greater than matchIndex (Figure 2)"};
  void on(const Matched& matched, const FactEvent& at, Report& report);
};

// Commits are counted from what leaders believe, so a belief that is wrong is a bug long before
// anything is lost by it. A server that has gone to a later term is left alone: another leader may
// have replaced what it had acknowledged, and the one of before need not know.
struct MatchTruth
    : Hears<MatchTruth, Appended, Truncated, SnapshotInstalled, TermAdvanced, Recovered, Matched> {
  static constexpr PropertyText kText{
      "match_truth",
      "matchIndex is accurate: the follower's durable log matches the leader's up to it (5.3)"};
  void on(const Matched& matched, const FactEvent& at, Report& report);
  void on(const TermAdvanced& now, const FactEvent& at, Report&) { term[at.node] = now.term; }
  void on(const Recovered& now, const FactEvent& at, Report&) {
    logs[at.node].on_fact(at.fact);
    term[at.node] = now.term;
  }
  void on(const auto&, const FactEvent& at, Report&) { logs[at.node].on_fact(at.fact); }

  ByNode<GhostLog> logs;
  ByNode<uint64_t> term;
  BOOST_DESCRIBE_CLASS(MatchTruth, (), (logs, term), (), ())
};

}  // namespace ordain::raft
