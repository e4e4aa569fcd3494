// What may be said of votes and leaders from the facts alone.
#pragma once

#include <map>

#include "protocols/raft/facts.h"
#include "protocols/raft/properties/replacements.h"
#include "sim/check/by_node.h"
#include "sim/check/hears.h"

namespace ordain::raft {

struct ElectionSafety : Hears<ElectionSafety, Elected> {
  static constexpr PropertyText kText{"election_safety",
                                      "at most one leader is elected in a term (Figure 3)"};
  void on(const Elected& won, const FactEvent& at, Report& report);

  std::map<uint64_t, NodeId> leader_of;  // by term
  BOOST_DESCRIBE_CLASS(ElectionSafety, (), (leader_of), (), ())
};

// Stronger than election_safety, and broken earlier.
struct VoteOnce : Hears<VoteOnce, Voted, Recovered, ConfigCommitted> {
  static constexpr PropertyText kText{
      "vote_once", "a server votes for at most one candidate per term, even across crashes (5.2)"};
  void on(const Voted& vote, const FactEvent& at, Report& report);
  void on(const Recovered& disk, const FactEvent& at, Report&);
  void on(const ConfigCommitted& now, const FactEvent&, Report&) { replacements.on_commit(now); }
  void on_lifecycle(NodeId node, Lifecycle change, const FactEvent&, Report&) override {
    replacements.on_lifecycle(node, change);
  }

  ByNode<std::map<uint64_t, NodeId>> voted_for;  // by term
  Replacements replacements;
  BOOST_DESCRIBE_CLASS(VoteOnce, (), (voted_for, replacements), (), ())
};

struct TermMonotonic : Hears<TermMonotonic, TermAdvanced, Recovered, ConfigCommitted> {
  static constexpr PropertyText kText{
      "term_monotonic", "a server's currentTerm never decreases, even across restarts (5.1)"};
  void on(const auto& now, const FactEvent& at, Report& report) { compare(now.term, at, report); }
  void on(const ConfigCommitted& now, const FactEvent&, Report&) { replacements.on_commit(now); }
  void on_lifecycle(NodeId node, Lifecycle change, const FactEvent&, Report&) override {
    replacements.on_lifecycle(node, change);
  }
  void compare(uint64_t now, const FactEvent& at, Report& report);

  ByNode<uint64_t> term;
  Replacements replacements;
  BOOST_DESCRIBE_CLASS(TermMonotonic, (), (term, replacements), (), ())
};

struct LeaderAppendOnly : Hears<LeaderAppendOnly, Truncated> {
  static constexpr PropertyText kText{
      "leader_append_only", "no server truncates its log while it is the leader (Figure 3)"};
  void on(const Truncated& cut, const FactEvent& at, Report& report);
};

}  // namespace ordain::raft
