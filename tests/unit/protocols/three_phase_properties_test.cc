// The property that three-phase commit adds: facts that must break it, and facts that must not.
#include <gtest/gtest.h>

#include "protocols/commit/three_phase/non_blocking.h"

namespace ordain::three_phase {
namespace {

using commit::Decided;
using commit::Outcome;
using commit::Reason;
using commit::Txn;
using commit::Vote;
using commit::Voted;

constexpr NodeId n1{0}, n2{1}, n3{2};
constexpr Txn t1 = commit::txn_of(1, 0), t2 = commit::txn_of(2, 0);

// All three have voted for t1, and n1 and n2 know it.
struct Told {
  NonBlocking property;
  Report report;

  explicit Told(Termination termination = Termination::all) : property(termination) {
    for (const NodeId site : {n1, n2, n3}) fact(site, Voted{t1, Vote::yes, Reason::none});
    fact(n1, PreCommitted{t1, n1});
    fact(n2, PreCommitted{t1, n1});
  }
  template <class F>
  void fact(NodeId site, const F& what) {
    property.on_fact({Fact::of(what), site, Time{}, 0}, report);
  }
  std::string reason() const {
    return report.violations().empty() ? "" : report.violations()[0].reason;
  }
};

constexpr Decided kCommits{t1, Outcome::commit, Reason::none};

TEST(NonBlocking, ACommitWhileAnOperationalSiteIsUncertainBreaksIt) {
  Told told;
  told.fact(n1, kCommits);
  EXPECT_EQ(told.reason(), "n1 commits t1 while n3 is uncertain");
}

TEST(NonBlocking, AYesVoteAfterTheCommitBreaksIt) {
  Told told;
  told.fact(n1, Decided{t2, Outcome::commit, Reason::none});
  told.fact(n3, Voted{t2, Vote::yes, Reason::none});
  EXPECT_EQ(told.reason(), "n3 becomes uncertain about t2, which has already committed");
}

TEST(NonBlocking, OnceAllArePreCommittedOrHaveCrashedItHolds) {
  Told all;
  all.fact(n3, PreCommitted{t1, n1});
  all.fact(n1, kCommits);
  EXPECT_EQ(all.reason(), "");
  Told rest;
  rest.property.on_lifecycle(n3, Lifecycle::crashed, {}, rest.report);
  rest.fact(n1, kCommits);
  EXPECT_EQ(rest.reason(), "");
}

TEST(NonBlocking, AbortsAndOtherTransactionsDoNotBreakIt) {
  Told told;
  told.fact(n1, Decided{t2, Outcome::commit, Reason::none});
  told.fact(n1, Decided{t1, Outcome::abort, Reason::silent});
  EXPECT_EQ(told.reason(), "");
}

TEST(NonBlocking, AQuorumDoesNotPromiseIt) {
  Told told(Termination::quorum);
  told.fact(n1, kCommits);
  EXPECT_EQ(told.reason(), "");
}

}  // namespace
}  // namespace ordain::three_phase
