// Each property of Raft: a sequence of facts that must break it, and those that must not.
#include <gtest/gtest.h>

#include "protocols/raft/properties/all.h"
#include "protocols/raft/properties/applying.h"
#include "protocols/raft/properties/commits.h"
#include "protocols/raft/properties/elections.h"
#include "protocols/raft/properties/leader_completeness.h"
#include "protocols/raft/properties/log_matching.h"
#include "protocols/raft/properties/matching.h"
#include "protocols/raft/properties/no_snapshot_loop.h"
#include "protocols/raft/properties/probes.h"
#include "protocols/raft/properties/progress_goals.h"
#include "protocols/raft/properties/snapshot_keeps_log.h"
#include "protocols/raft/tell.h"

namespace ordain::raft {
namespace {

constexpr NodeId n1{0}, n2{1}, n3{2}, n4{3}, n5{4}, c1{5};

Setting cluster(uint32_t servers) { return {servers, std::make_shared<const Config>()}; }

// Feeds facts to one property and tells whether it was broken.
template <class P>
struct Told {
  P property;
  Report report;
  uint64_t event = 0;

  template <class... Args>
  explicit Told(Args... args) : property(args...) {}

  template <class F>
  Told& fact(NodeId node, const F& what) {
    const auto types = property.facts();
    const bool wanted = std::find(types.begin(), types.end(), &kFactType<F>) != types.end();
    EXPECT_TRUE(wanted) << property.name() << " does not subscribe to " << kFactType<F>.name;
    property.on_fact({Fact::of(what), node, Time{}, event++}, report);
    return *this;
  }
  bool broken() const { return !report.violations().empty(); }
  std::string reason() const { return broken() ? report.violations()[0].reason : ""; }
};

TEST(RaftElectionSafety, TwoLeadersOfOneTermBreakIt) {
  Told<ElectionSafety> told;
  told.fact(n1, Elected{3, 0, {}}).fact(n2, Elected{3, 0, {}});
  EXPECT_EQ(told.reason(), "n1 and n2 were both elected in term 3");
}

TEST(RaftElectionSafety, TwoLeadersAtOnceInDifferentTermsAndALateWinnerOfAnOldTermDoNot) {
  Told<ElectionSafety> told;
  told.fact(n1, Elected{3, 0, {}}).fact(n2, Elected{5, 0, {}}).fact(n3, Elected{4, 0, {}});
  EXPECT_FALSE(told.broken());
}

TEST(RaftVoteOnce, VotingForTwoInOneTermBreaksItEvenLaterTerms) {
  Told<VoteOnce> told;
  told.fact(n1, Voted{3, n2}).fact(n1, Voted{4, n2}).fact(n1, Voted{3, n3});
  EXPECT_TRUE(told.broken());
}

TEST(RaftVoteOnce, VotingAgainForTheSameOrInAnotherTermDoesNot) {
  Told<VoteOnce> told;
  told.fact(n1, Voted{3, n2}).fact(n1, Voted{3, n2}).fact(n1, Voted{4, n3}).fact(n2, Voted{4, n2});
  EXPECT_FALSE(told.broken());
}

TEST(RaftTermMonotonic, AFallingTermBreaksIt) {
  Told<TermMonotonic> told;
  EXPECT_TRUE(told.fact(n1, TermAdvanced{3}).fact(n1, TermAdvanced{2}).broken());
}

TEST(RaftTermMonotonic, ATermForgottenOverARestartBreaksIt) {
  Told<TermMonotonic> told;
  EXPECT_TRUE(told.fact(n1, TermAdvanced{3}).fact(n1, Recovered{2, 0, 0, 0}).broken());
}

TEST(RaftTermMonotonic, RecoveringTheSameOrAnUnreportedHigherTermDoesNot) {
  Told<TermMonotonic> told;
  told.fact(n1, TermAdvanced{3}).fact(n1, Recovered{3, 0, 0, 0}).fact(n1, Recovered{4, 0, 0, 0});
  EXPECT_FALSE(told.fact(n2, TermAdvanced{1}).broken());
}

TEST(RaftLeaderAppendOnly, ALeaderThatCutsItsLogBreaksItAFollowerDoesNot) {
  Told<LeaderAppendOnly> told;
  EXPECT_FALSE(told.fact(n1, Truncated{2, 1, false}).broken());
  EXPECT_TRUE(told.fact(n1, Truncated{2, 1, true}).broken());
}

TEST(RaftLogMatching, TheSameIndexAndTermBehindAnotherPrefixBreaksIt) {
  Told<LogMatching> told;
  told.fact(n1, Appended{1, 1, 11}).fact(n1, Appended{2, 2, 12});
  EXPECT_TRUE(told.fact(n2, Appended{2, 2, 99}).broken());
}

TEST(RaftLogMatching, OtherTermsAtOneIndexDoNotButEachIsComparedWithItsOwn) {
  Told<LogMatching> told;
  told.fact(n1, Appended{1, 1, 11}).fact(n2, Appended{1, 2, 21}).fact(n3, Appended{1, 2, 21});
  EXPECT_FALSE(told.broken());
  EXPECT_TRUE(told.fact(n4, Appended{1, 2, 22}).broken());
}

TEST(RaftLeaderCompleteness, ALeaderWithoutAnEntryOfAnEarlierTermBreaksIt) {
  Told<LeaderCompleteness> told;
  told.fact(n1, Appended{1, 1, 11}).fact(n1, Committed{1, 1, 11, 1, true});
  EXPECT_TRUE(told.fact(n2, Elected{2, 0, {}}).broken());
}

TEST(RaftLeaderCompleteness, ALeaderWithAnotherEntryThereBreaksIt) {
  Told<LeaderCompleteness> told;
  told.fact(n1, Appended{1, 1, 11}).fact(n1, Committed{1, 1, 11, 1, true});
  told.fact(n2, Appended{1, 1, 12});
  EXPECT_TRUE(told.fact(n2, Elected{2, 1, {}}).broken());
}

TEST(RaftLeaderCompleteness, ALateCommitIsComparedWithTheLogAtTheElection) {
  Told<LeaderCompleteness> told;
  told.fact(n2, Appended{1, 1, 11}).fact(n2, Appended{2, 1, 12}).fact(n2, Elected{3, 2, {}});
  told.fact(n2, Truncated{1, 0, false}).fact(n2, Appended{1, 2, 21});
  EXPECT_FALSE(Told(told).fact(n1, Committed{1, 1, 11, 1, true}).broken());
  EXPECT_EQ(told.fact(n1, Committed{1, 2, 21, 2, true}).reason(),
            "entry 1 was committed in term 2, but n2 had become leader of term 3 with a different "
            "entry at that index");
}

TEST(RaftLeaderCompleteness, AHigherCommitDoesNotHideOneThatConflictsWithIt) {
  Told<LeaderCompleteness> told;
  told.fact(n1, Appended{1, 2, 21}).fact(n1, Appended{2, 2, 22}).fact(n2, Appended{1, 1, 11});
  told.fact(n1, Committed{2, 2, 22, 2, true}).fact(n2, Committed{1, 1, 11, 2, false});
  EXPECT_FALSE(told.broken());
  EXPECT_TRUE(told.fact(n1, Elected{3, 2, {}}).broken());
}

// The late winner: its term is older than the one in which the entry was committed.
TEST(RaftLeaderCompleteness, EntriesCommittedInTheLeadersOwnOrLaterTermsAreNotCompared) {
  Told<LeaderCompleteness> told;
  told.fact(n1, Appended{1, 5, 11}).fact(n1, Committed{1, 5, 11, 5, true});
  EXPECT_FALSE(told.fact(n2, Elected{4, 0, {}}).fact(n3, Elected{5, 0, {}}).broken());
}

TEST(RaftLeaderCompleteness, AnEntryKeptByACrashBeforeItWasReportedIsTakenOnTrust) {
  Told<LeaderCompleteness> told;
  told.fact(n1, Appended{1, 1, 11}).fact(n1, Appended{2, 1, 12});
  told.fact(n1, Committed{1, 1, 11, 1, true});
  told.fact(n2, Recovered{1, 2, 12, 0});  // never reported index 1 or 2
  EXPECT_FALSE(told.fact(n2, Elected{2, 2, {}}).broken());
}

TEST(RaftCommitTruth, ACommitThatIsDurableOnAMinorityBreaksIt) {
  Told<CommitTruth> told(cluster(5));
  told.fact(n1, Appended{1, 1, 11}).fact(n2, Appended{1, 1, 11}).fact(n3, Appended{1, 1, 99});
  told.fact(n1, Committed{1, 1, 11, 1, true});
  EXPECT_EQ(told.reason(), "n1 committed index 1 although it was durable on only 2 of 5 servers");
}

TEST(RaftCommitTruth, AQuorumDoesNotEvenWithoutTheLeaderAndFollowersNeedNone) {
  Told<CommitTruth> told(cluster(5));
  told.fact(n2, Appended{1, 1, 11}).fact(n3, Appended{1, 1, 11}).fact(n4, Appended{1, 1, 11});
  EXPECT_FALSE(told.fact(n1, Committed{1, 1, 11, 1, true}).broken());
  EXPECT_FALSE(told.fact(n5, Committed{7, 1, 17, 1, false}).broken());
}

TEST(RaftCommitTruth, WhatACrashTookAwayCountsNoMore) {
  Told<CommitTruth> told(cluster(3));
  told.fact(n1, Appended{1, 1, 11}).fact(n2, Appended{1, 1, 11}).fact(n2, Recovered{1, 0, 0, 0});
  EXPECT_TRUE(told.fact(n1, Committed{1, 1, 11, 1, true}).broken());
}

TEST(RaftCommitOwnTerm, OnlyALeaderThatCountsCopiesOfAnOlderTermBreaksIt) {
  Told<CommitOwnTerm> told;
  EXPECT_FALSE(told.fact(n1, Committed{2, 4, 0, 4, true}).broken());
  EXPECT_FALSE(told.fact(n2, Committed{1, 2, 0, 4, false}).broken());
  EXPECT_TRUE(told.fact(n1, Committed{1, 2, 0, 4, true}).broken());
}

TEST(RaftCommitMonotonic, AFallBreaksItButNotAtARestart) {
  Told<CommitMonotonic> told;
  told.fact(n1, Committed{3, 1, 0, 1, true}).fact(n1, Recovered{1, 3, 0, 0});
  EXPECT_FALSE(told.fact(n1, Committed{2, 1, 0, 1, false}).broken());
  EXPECT_TRUE(told.fact(n1, Committed{1, 1, 0, 1, false}).broken());
}

TEST(RaftCommittedKept, CuttingAtTheCommitIndexBreaksItBehindItDoesNot) {
  Told<CommittedKept> told;
  EXPECT_FALSE(told.fact(n1, Truncated{4, 3, false}).broken());
  EXPECT_TRUE(told.fact(n1, Truncated{3, 3, false}).broken());
}

TEST(RaftStateMachineSafety, AnotherEntryOrAnotherStateAtOneIndexBreaksIt) {
  Told<StateMachineSafety> entry, state, same;
  entry.fact(n1, Applied{1, 11, 5, c1, 1}).fact(n2, Applied{1, 12, 5, c1, 1});
  EXPECT_EQ(entry.reason(), "n1 and n2 applied different entries at index 1");
  state.fact(n1, Applied{1, 11, 5, c1, 1}).fact(n2, Applied{1, 11, 6, c1, 1});
  EXPECT_EQ(state.reason(), "n1 and n2 have different states after index 1");
  EXPECT_NE(entry.report.violations()[0].fingerprint, state.report.violations()[0].fingerprint);
  same.fact(n1, Applied{1, 11, 5, c1, 1}).fact(n2, Applied{1, 11, 5, c1, 1});
  EXPECT_FALSE(same.fact(n1, Applied{1, 11, 5, c1, 1}).broken());  // again, after a restart
}

TEST(RaftExactlyOnce, ACommandThatTakesEffectAtTwoIndicesBreaksIt) {
  Told<ExactlyOnce> told(cluster(5));
  told.fact(n1, Applied{4, 0, 0, c1, 9}).fact(n1, Applied{6, 0, 0, c1, 9});
  EXPECT_EQ(told.reason(), "command 9 from c1 took effect at index 4 and at index 6");
}

TEST(RaftExactlyOnce, OneIndexOnSeveralServersARepetitionWithoutEffectAndNoOpsDoNot) {
  Told<ExactlyOnce> told(cluster(5));
  told.fact(n1, Applied{4, 0, 0, c1, 9}).fact(n2, Applied{4, 0, 0, c1, 9});
  told.fact(n1, Applied{5, 0, 0, c1, 0}).fact(n1, Applied{6, 0, 0, kNoNode, 0});
  EXPECT_FALSE(told.fact(n1, Applied{4, 0, 0, c1, 9}).broken());
}

TEST(RaftLeaderElectedInCore, AcceptsALeaderInTermZero) {
  Told<LeaderElectedInCore> told;
  told.property.on_heal({n1});
  told.fact(n1, Elected{0, 0, {}});
  EXPECT_TRUE(told.property.reached());
}

TEST(RaftLeaderElectedInCore, NeedsALeaderInTheCoreThatNobodyInItIsBeyond) {
  Told<LeaderElectedInCore> told;
  told.fact(n5, TermAdvanced{3}).fact(n5, Elected{3, 0, {}});
  told.property.on_heal({n1, n2, n3});
  EXPECT_EQ(told.property.pending(), "the healthy quorum has reached term 0 and has no leader");
  told.fact(n1, TermAdvanced{4}).fact(n1, Elected{4, 0, {}});
  EXPECT_TRUE(told.property.reached());
  told.fact(n2, TermAdvanced{5});
  EXPECT_EQ(told.property.pending(),
            "the healthy quorum has reached term 5 but its leader is still in term 4");
  told.fact(n2, Elected{5, 0, {}});
  EXPECT_EQ(told.property.pending(), "");
  told.property.on_lifecycle(n2, Lifecycle::crashed, {}, told.report);
  told.fact(n1, SteppedDown{4, true});
  EXPECT_FALSE(told.property.reached());
}

TEST(RaftCoreConverges, NeedsEveryServerOfTheCoreToApplyWhatAnyHadApplied) {
  Told<CoreConverges> told(cluster(5));
  told.fact(n5, Applied{2, 0, 0, c1, 1}).fact(n1, Applied{2, 0, 0, c1, 1});
  told.fact(n2, Applied{1, 0, 0, c1, 1});
  told.property.on_heal({n1, n2, c1});
  EXPECT_EQ(told.property.pending(),
            "n2 has applied up to index 1 but needs 2 (no leader has retried after a rejection "
            "since healing)");
  told.fact(n2, Applied{2, 0, 0, c1, 1});
  EXPECT_TRUE(told.property.reached());
}

// Who is stuck is half of it; the other half is what keeps it there.
TEST(RaftCoreConverges, SaysWhatKeepsAServerBehind) {
  Told<CoreConverges> told(cluster(5));
  told.fact(n1, Applied{5, 0, 0, c1, 1}).fact(n1, BackedOff{n2, 4});
  told.property.on_heal({n1, n2});
  told.fact(n1, BackedOff{n2, 3}).fact(n1, BackedOff{n2, 2});
  EXPECT_EQ(
      told.property.pending(),
      "n2 has applied up to index 0 but needs 5 (n1 has retried after a rejection 2 times since "
      "healing, most recently from index 2)");
}

TEST(RaftLeaderElectedInCore, SaysWhoRefusedItsVoteAndWhy) {
  Told<LeaderElectedInCore> told;
  told.property.on_heal({n1, n2});
  told.fact(n1, TermAdvanced{4}).fact(n2, VoteRefused{4, n1, Refusal::log_behind});
  EXPECT_EQ(told.property.pending(),
            "the healthy quorum has reached term 4 and has no leader; most recently, n2 denies "
            "n1's RequestVote for term 4: its own log is more up-to-date");
}

TEST(RaftStories, ALeaderThatRemovedItselfMeetsNoHigherTerm) {
  const auto told = [](StepDown reason) {
    return tell({Fact::of(SteppedDown{3, true, reason}), n1, {}, 0});
  };
  EXPECT_EQ(told(StepDown::removed), "steps down as leader of term 3: its removal is committed");
  EXPECT_EQ(told(StepDown::higher_term), "steps down as leader of term 3: it sees a higher term");
}

TEST(RaftProperties, EachCanBeClonedWithItsLedger) {
  for (const PropertyRow<Setting>& row : properties()) {
    const auto made = row.make(cluster(5));
    EXPECT_EQ(made->name(), row.text.name);
    EXPECT_EQ(made->kind(), row.text.kind);
    EXPECT_EQ(made->clone()->name(), row.text.name);
  }
  ElectionSafety first;
  Report report;
  first.on_fact({Fact::of(Elected{3, 0, {}}), n1, {}, 0}, report);
  first.clone()->on_fact({Fact::of(Elected{3, 0, {}}), n2, {}, 1}, report);
  EXPECT_EQ(report.violations().size(), 1u);
}

TEST(RaftProbes, CountOnlyTheFactsTheyMean) {
  Report report;
  for (const ProbeInfo& info : probes()) {
    Probe probe(info.name, info.type, info.takes);
    EXPECT_EQ(probe.kind(), PropertyKind::sometimes);
    if (info.type != &kFactType<VoteRefused>) continue;
    const VoteRefused refused{2, n2, Refusal::log_behind};
    probe.on_fact({Fact::of(refused), n1, {}, 0}, report);
  }
  EXPECT_EQ(report.probes().size(), 1u);
  EXPECT_EQ(report.probes().at("vote_refused_log"), 1u);
}

TEST(RaftMatchMonotonic, FallingInOneLeadershipBreaksIt) {
  Told<MatchMonotonic> told;
  told.fact(n1, Matched{n2, 4, 5, 3}).fact(n1, Matched{n2, 3, 5, 3});
  EXPECT_EQ(told.reason(), "n1's matchIndex for n2 decreased from 4 to 3 in term 3");
}

TEST(RaftMatchMonotonic, StartingAgainInANewTermOrForAnotherFollowerDoesNot) {
  Told<MatchMonotonic> told;
  told.fact(n1, Matched{n2, 4, 5, 3}).fact(n1, Matched{n3, 2, 5, 3}).fact(n1, Matched{n2, 1, 9, 5});
  told.fact(n3, Matched{n2, 1, 9, 6});
  EXPECT_FALSE(told.broken());
}

TEST(RaftNextGtMatch, AnIndexThatMatchesAlreadyBreaksIt) {
  Told<NextGtMatch> told;
  told.fact(n1, Matched{n2, 4, 5, 3});
  EXPECT_FALSE(told.broken());
  told.fact(n1, Matched{n2, 5, 5, 3});
  EXPECT_TRUE(told.broken());
}

// n2 has acknowledged two entries to n1 in term 1.
struct Acknowledged : Told<MatchTruth> {
  Acknowledged() {
    fact(n2, TermAdvanced{1}).fact(n2, Appended{1, 1, 11}).fact(n2, Appended{2, 1, 12});
    fact(n1, Matched{n2, 2, 3, 1, 12});
  }
};

TEST(RaftMatchTruth, AnAcknowledgementOfAnEarlierTermThatIsCountedBreaksIt) {
  Acknowledged told;
  told.fact(n2, TermAdvanced{2}).fact(n2, Truncated{2, 1, false});
  EXPECT_FALSE(told.broken());
  told.fact(n2, TermAdvanced{3}).fact(n1, Matched{n2, 2, 3, 3, 12});
  EXPECT_EQ(told.reason(),
            "n1, leader of term 3, assumes that n2's log matches its own up to index 2, but on "
            "disk that log ends at index 1");
}

TEST(RaftMatchTruth, AnotherEntryThereBreaksItAndSoDoesAnIndexBeyondTheLeadersOwnLog) {
  Acknowledged told;
  EXPECT_FALSE(told.broken());
  EXPECT_TRUE(told.fact(n1, Matched{n2, 2, 3, 1, 99}).broken());
  EXPECT_TRUE(Acknowledged().fact(n1, Matched{n2, 2, 3, 1, kNoPrefix}).broken());
}

// The leader of term 1 hears of it late: it was true, and no commit can come of it any more.
TEST(RaftMatchTruth, AServerThatHasGoneToALaterTermMayHaveReplacedWhatItAcknowledged) {
  Acknowledged told;
  told.fact(n2, TermAdvanced{2}).fact(n2, Truncated{1, 0, false}).fact(n2, Appended{1, 2, 21});
  EXPECT_FALSE(told.fact(n1, Matched{n2, 2, 3, 1, 12}).broken());
}

TEST(RaftMatchTruth, WhatACrashKeptUnreportedAndWhatTheLeaderHasCompactedAreTakenOnTrust) {
  Acknowledged told;
  told.fact(n2, Recovered{1, 3, 13, 0}).fact(n1, Matched{n2, 3, 4, 1, 13});
  told.fact(n1, Matched{n2, 2, 4, 1, 0});
  EXPECT_FALSE(told.broken());
  EXPECT_TRUE(told.fact(n1, Matched{n2, 4, 5, 1, 0}).broken()) << "but not that it is there";
}

Setting with_snapshots() {
  Config config;
  config.snapshot.every = 10;
  return {5, std::make_shared<const Config>(config)};
}

TEST(RaftSnapshotKeepsLog, ASnapshotThatShortensALogThatAgreesBreaksIt) {
  Told<SnapshotKeepsLog> told(with_snapshots());
  told.fact(n1, Appended{1, 1, 11}).fact(n1, Appended{2, 1, 12}).fact(n1, Appended{3, 1, 13});
  EXPECT_FALSE(told.fact(n1, SnapshotInstalled{1, 1, 11, 0, 3}).broken());
  told.fact(n1, SnapshotInstalled{2, 1, 12, 0, 2});
  EXPECT_EQ(
      told.reason(),
      "n1's log reached index 3, but a matching snapshot up to index 2 truncated it to index 2");
}

TEST(RaftSnapshotKeepsLog, OneThatReplacesAnotherHistoryDoesNot) {
  Told<SnapshotKeepsLog> told(with_snapshots());
  told.fact(n1, Appended{1, 1, 11}).fact(n1, Appended{2, 1, 12}).fact(n1, Appended{3, 1, 13});
  EXPECT_FALSE(told.fact(n1, SnapshotInstalled{2, 2, 22, 0, 2}).broken());
}

TEST(RaftSnapshotKeepsLog, ListensOnlyWhereThereAreSnapshots) {
  EXPECT_TRUE(SnapshotKeepsLog(cluster(5)).facts().empty());
}

TEST(RaftNoSnapshotLoop, OnlyAnUnbrokenSeriesAtOneServerBreaksIt) {
  Told<NoSnapshotLoop> told(with_snapshots());
  const auto almost_loop = [&](NodeId server) -> auto& {
    for (uint32_t i = 1; i < NoSnapshotLoop::kLoop; ++i) told.fact(server, SnapshotInstalled{});
    return told;
  };
  almost_loop(n1).fact(n1, Appended{});
  almost_loop(n1).fact(n1, TermAdvanced{2});
  almost_loop(n1).fact(n3, ChangeBegan{});
  almost_loop(n1);
  EXPECT_FALSE(almost_loop(n2).fact(n2, Appended{}).broken());
  EXPECT_TRUE(told.fact(n1, SnapshotInstalled{}).broken());
}

// n3 votes in term 2, and recovers an empty disk after these steps: (r)emoval, (a)ddition, (c)rash.
TEST(RaftReplacedServer, MayForgetOnlyIfItWasOutsideTheClusterWhileDown) {
  for (const auto& [steps, may_forget] : {std::pair<std::string_view, bool>{"rc", true},
                                          {"cr", true},
                                          {"rca", true},
                                          {"c", false},
                                          {"rac", false}}) {
    Told<TermMonotonic> terms;
    Told<VoteOnce> votes;
    terms.fact(n3, TermAdvanced{2});
    votes.fact(n3, Voted{2, n1});
    uint64_t index = 0;
    for (const char step : steps) {
      if (step == 'c') {
        terms.property.on_lifecycle(n3, Lifecycle::crashed, {}, terms.report);
        votes.property.on_lifecycle(n3, Lifecycle::crashed, {}, votes.report);
        continue;
      }
      const ConfigCommitted change{++index, NodeBits::first(step == 'r' ? 2 : 3)};
      terms.fact(n1, change);
      votes.fact(n1, change);
    }
    EXPECT_NE(terms.fact(n3, Recovered{}).broken(), may_forget) << steps;
    EXPECT_NE(votes.fact(n3, Recovered{}).fact(n3, Voted{2, n2}).broken(), may_forget) << steps;
  }
}

}  // namespace
}  // namespace ordain::raft
