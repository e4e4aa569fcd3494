// Each property of atomic commitment: facts that must break it, and facts that must not.
#include <gtest/gtest.h>

#include <algorithm>

#include "protocols/commit/properties/atomicity.h"
#include "protocols/commit/properties/goals.h"

namespace ordain::commit {
namespace {

constexpr NodeId n1{0}, n2{1}, n3{2};
constexpr Txn t1 = txn_of(1, 0), t2 = txn_of(2, 0);

constexpr Decided kCommits{t1, Outcome::commit, Reason::none};
constexpr Decided kAborts{t1, Outcome::abort, Reason::none};
constexpr Voted kYes{t1, Vote::yes, Reason::none};
constexpr Voted kNo{t1, Vote::no, Reason::forgotten};
constexpr Voted kReadOnly{t1, Vote::read_only, Reason::none};

VotesRequested ask_n2_and_n3() { return {t1, {0b110}}; }

// Feeds facts to one property and tells whether it was broken.
template <class P>
struct Told {
  P property;
  Report report;
  uint64_t event = 0;

  template <class F>
  Told& fact(NodeId node, const F& what) {
    const auto types = property.facts();
    const bool wanted = std::find(types.begin(), types.end(), &kFactType<F>) != types.end();
    EXPECT_TRUE(wanted) << property.name() << " does not subscribe to " << kFactType<F>.name;
    property.on_fact({Fact::of(what), node, Time{}, event++}, report);
    return *this;
  }
  Told& lifecycle(NodeId node, Lifecycle what) {
    property.on_lifecycle(node, what, {}, report);
    return *this;
  }
  Told& heal() {
    property.on_heal({n1, n2, n3});
    return *this;
  }
  bool broken() const { return !report.violations().empty(); }
  std::string reason() const { return broken() ? report.violations()[0].reason : ""; }
};

TEST(CommitAgreement, OneSiteThatCommitsWhatAnotherAbortsBreaksIt) {
  Told<Agreement> told;
  EXPECT_FALSE(told.fact(n1, kCommits).fact(n2, kCommits).broken());
  told.fact(n3, kAborts);
  EXPECT_EQ(told.reason(), "n3 aborts t1, but n1 commits it");
}

TEST(CommitAgreement, OtherTransactionsAndOtherAttemptsMayEndOtherwise) {
  Told<Agreement> told;
  told.fact(n1, kCommits).fact(n2, Decided{t2, Outcome::abort, Reason::silent});
  EXPECT_FALSE(told.fact(n2, Decided{txn_of(1, 1), Outcome::abort, Reason::silent}).broken());
}

TEST(CommitIrrevocable, ASiteThatChangesItsMindBreaksItOneThatRepeatsItselfDoesNot) {
  Told<Irrevocable> told;
  EXPECT_FALSE(told.fact(n1, kAborts).fact(n1, kAborts).fact(n2, kCommits).broken());
  told.fact(n1, kCommits);
  EXPECT_EQ(told.reason(), "n1 commits t1, reversing its earlier decision");
}

TEST(CommitValidity, ACommitWithoutTheVoteOfAParticipantBreaksIt) {
  Told<CommitValidity> told;
  told.fact(n1, ask_n2_and_n3()).fact(n2, kYes).fact(n1, kCommits);
  EXPECT_EQ(told.reason(), "n1 commits t1 without a yes vote from n3");
}

TEST(CommitValidity, ACommitAgainstANoBreaksIt) {
  Told<CommitValidity> told;
  told.fact(n1, ask_n2_and_n3()).fact(n2, kYes).fact(n3, kNo);
  EXPECT_TRUE(told.fact(n1, kCommits).broken());
}

TEST(CommitValidity, ACommitThatAllHaveVotedForDoesNotAndReadersVoteForIt) {
  Told<CommitValidity> told;
  told.fact(n1, ask_n2_and_n3()).fact(n2, kYes).fact(n3, kReadOnly);
  EXPECT_FALSE(told.fact(n1, kCommits).broken());
}

TEST(CommitValidity, AnAbortNeedsNoVotes) {
  Told<CommitValidity> told;
  EXPECT_FALSE(told.fact(n1, ask_n2_and_n3()).fact(n1, kAborts).broken());
}

TEST(CommitAbortValidity, AnAbortWithoutAnyReasonBreaksIt) {
  Told<AbortValidity> told;
  told.fact(n1, ask_n2_and_n3()).fact(n2, kYes).fact(n3, kYes).fact(n1, kAborts);
  EXPECT_EQ(told.reason(), "n1 aborts t1 although all participants voted yes and nothing failed");
}

TEST(CommitAbortValidity, ANoIsAReasonAndSoIsAVoteThatWasNotCast) {
  Told<AbortValidity> refused, early;
  refused.fact(n1, ask_n2_and_n3()).fact(n2, kYes).fact(n3, kNo);
  EXPECT_FALSE(refused.fact(n1, kAborts).broken());
  early.fact(n1, ask_n2_and_n3()).fact(n2, kYes);
  EXPECT_FALSE(early.fact(n1, kAborts).broken());
}

TEST(CommitAbortValidity, FailuresAreReasonsASilentSiteADoubtACrash) {
  Told<AbortValidity> voted;
  voted.fact(n1, ask_n2_and_n3()).fact(n2, kYes).fact(n3, kYes);
  EXPECT_FALSE(Told(voted).fact(n1, Suspected{t1, n3}).fact(n1, kAborts).broken());
  EXPECT_FALSE(Told(voted).fact(n2, InDoubt{t1, n1, 1}).fact(n2, kAborts).broken());
  EXPECT_FALSE(Told(voted).fact(n1, Recovered{1, 0}).fact(n1, kAborts).broken());
  EXPECT_TRUE(Told(voted).fact(n1, Suspected{t2, n3}).fact(n1, kAborts).broken());
  EXPECT_TRUE(voted.fact(n1, kAborts).broken());
}

TEST(CommitTermination, WaitsForWhoeverHadVotedYesWhenTheClusterHealed) {
  Told<Termination> told;
  told.fact(n2, kYes).fact(n3, kYes).fact(n1, kReadOnly).fact(n3, kCommits).heal();
  EXPECT_EQ(told.property.pending(), "no decision at n2: t1");
  told.fact(n2, kCommits);
  EXPECT_EQ(told.property.pending(), "");
}

TEST(CommitTermination, AsksNothingOfThoseOutsideTheCoreNorOfLaterVotes) {
  Told<Termination> told;
  told.fact(n2, kYes);
  told.property.on_heal({n1, n3});
  told.fact(n3, kYes);
  EXPECT_EQ(told.property.pending(), "");
}

// Nobody has observed this restart, so the crash may have lost the report of a durable decision.
TEST(CommitTermination, WhoComesBackWithoutADoubtHasDecided) {
  Told<Termination> told;
  told.fact(n2, kYes).fact(n2, Recovered{1, 0}).heal();
  EXPECT_EQ(told.property.pending(), "");
  told.fact(n2, Recovered{2, 1}).fact(n2, InDoubt{t1, n1, 1});
  EXPECT_EQ(told.property.pending(), "no decision at n2: t1");
}

TEST(CommitLocksReleased, WaitsForLocksThatWereHeldWhenTheClusterHealed) {
  Told<LocksReleased> told;
  told.fact(n2, WorkBegan{t1, n1}).fact(n3, WorkBegan{t1, n1}).fact(n1, WorkBegan{t2, n1});
  told.fact(n3, kYes).fact(n1, RolledBack{t2, Reason::in_the_way}).heal();
  EXPECT_EQ(told.property.pending(), "locks held at n2: t1; n3: t1");
  told.fact(n2, RolledBack{t1, Reason::none});
  EXPECT_EQ(told.property.pending(), "locks held at n3: t1");
  told.fact(n3, kAborts);
  EXPECT_EQ(told.property.pending(), "");
}

TEST(CommitLocksReleased, ReadersLetGoWithTheirVoteAndOthersWithACrash) {
  Told<LocksReleased> told;
  told.fact(n2, WorkBegan{t1, n1}).fact(n3, WorkBegan{t1, n1}).fact(n2, kReadOnly).heal();
  EXPECT_EQ(told.property.pending(), "locks held at n3: t1");
  EXPECT_EQ(told.fact(n3, Recovered{1, 0}).property.pending(), "");
}

TEST(CommitProperties, EachGoesOnByItselfWhenItIsCopied) {
  Told<Agreement> told;
  told.fact(n1, kCommits);
  Report report;
  told.property.clone()->on_fact({Fact::of(kAborts), n2, Time{}, 1}, report);
  EXPECT_EQ(report.violations().size(), 1u);
  EXPECT_FALSE(told.fact(n2, kCommits).broken());
}

// --- a site that is a group: what its last leader tells late, the next one has reported already

template <class P, class F>
void say(Told<P>& told, NodeId speaker, const F& what) {
  told.property.on_fact({Fact::of(what), n1, Time{}, told.event++, 0, speaker}, told.report);
}

TEST(CommitTermination, AVoteThatASupersededLeaderTellsOfLateIsNotOwed) {
  constexpr NodeId first{10}, second{11};
  Told<Termination> told;
  say(told, first, kYes);
  say(told, second, Recovered{1, 1});
  say(told, second, InDoubt{t1, n2, 1});
  say(told, second, kCommits);
  say(told, first, kYes);
  say(told, first, Recovered{0, 0});
  told.heal();
  EXPECT_EQ(told.property.pending(), "");
  say(told, second, Voted{t2, Vote::yes, Reason::none});
  told.heal();
  EXPECT_NE(told.property.pending(), "");
}

TEST(CommitAbortValidity, VotesThatASupersededCoordinatorStillAsksForMayComeToNothing) {
  constexpr NodeId first{10}, second{11};
  for (const bool late : {false, true}) {
    Told<AbortValidity> told;
    if (late) say(told, second, Recovered{1, 0});
    say(told, first, ask_n2_and_n3());
    told.fact(n2, kYes).fact(n3, kYes).fact(n2, kAborts);
    EXPECT_NE(told.broken(), late);
  }
}

}  // namespace
}  // namespace ordain::commit
