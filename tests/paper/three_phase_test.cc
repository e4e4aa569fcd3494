// Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery in Database Systems", 1987,
// section 7.5; and the quorum of Keidar and Dolev, "Increasing the Resilience of Distributed and
// Replicated Database Systems", 1998. n1 coordinates a transaction that writes at n1, n2 and n3.
#include <gtest/gtest.h>

#include "protocols/commit/three_phase/facts.h"
#include "protocols/commit/three_phase/server.h"
#include "tests/support/node_harness.h"

namespace ordain::three_phase {
namespace {

using commit::Decided;
using commit::Party;
using commit::Suspected;
using commit::Timer;

constexpr NodeId n1{0}, n2{1}, n3{2}, kClient{3};
constexpr Txn kTxn = commit::txn_of(1, 0);
constexpr Election kFirst{0, n1};
constexpr Position kUncertain{kFirst, {}, Outcome::abort};
constexpr Position kPreCommitted{kFirst, kFirst, Outcome::commit};

using Harness = NodeHarness<Server>;

Harness site(NodeId self, Termination termination) {
  Config config;
  config.sites = 3;
  config.clients = 1;
  config.termination = termination;
  Harness out(config, self, 3);
  out.start();
  return out;
}

Payload writes(const std::vector<uint64_t>& keys) {
  Transaction parts;
  for (const uint64_t key : keys) parts.add({PartKind::write, true, key, 7});
  return Payload::make(parts);
}

// n1, which waits for the votes of n2 and n3.
Harness coordinator(Termination termination = Termination::all) {
  Harness out = site(n1, termination);
  kv::Command command;
  command.function = Function::txn;
  command.client = kClient;
  command.sequence = command.floor = 1;
  command.body = writes({0, 1, 2});
  out.deliver(kv::Request{command}, kClient);
  out.settle();
  out.deliver(commit::Executed{kTxn, Reason::none, 0, true, writes({1})}, n2);
  out.deliver(commit::Executed{kTxn, Reason::none, 0, true, writes({2})}, n3);
  out.settle();
  return out;
}

// n1, which has sent PRE-COMMIT.
Harness committing(Termination termination = Termination::all) {
  Harness out = coordinator(termination);
  out.deliver(VoteCast{kTxn, Vote::yes}, n2);
  out.deliver(VoteCast{kTxn, Vote::yes}, n3);
  out.settle();
  return out;
}

// A participant that has done its part, and one that has voted "yes", too.
Harness worker(NodeId self = n2, Termination termination = Termination::all) {
  Harness out = site(self, termination);
  out.deliver(commit::Execute{kTxn, writes({self.value})}, n1);
  return out;
}
Harness voter(NodeId self = n2, Termination termination = Termination::all) {
  Harness out = worker(self, termination);
  out.deliver(VoteRequest{kTxn, Parties{{n1, 0}, {n2, 0}, {n3, 0}}}, n1);
  return out;
}

// n2, which has taken n1's place and knows how far it is itself.
constexpr Election kSecond{1, n2};
Harness successor(Termination termination = Termination::all) {
  Harness out = voter(n2, termination);
  out.fire(Timer::decision, kTxn.value);
  out.settle();
  return out;
}
StateReport report(Position position) {
  position.elected = kSecond;
  return {kTxn, position};
}

std::optional<Outcome> decided(const Harness& n) {
  const auto facts = n.facts<Decided>();
  return facts.empty() ? std::nullopt : std::optional(facts.back().outcome);
}
std::optional<Outcome> told(const Harness& n, NodeId to) {
  const auto decision = n.last_sent<Decision>(to);
  return decision ? std::optional(decision->outcome) : std::nullopt;
}
// How many sites were told to get ready for this.
size_t prepared_for(const Harness& n, Outcome outcome) {
  size_t count = 0;
  for (const auto& [to, message] : n.sent<PreDecision>()) count += message.outcome == outcome;
  return count;
}

// The last step wrote such a record by force, and sent nothing before that.
template <class R>
bool forced_first(const Harness& n) {
  const size_t record = n.first([](const Effect& effect) {
    return effect.kind == EffectKind::append && effect.payload.is<R>() && !effect.urgent;
  });
  return record < n.first([](const Effect& effect) { return effect.kind == EffectKind::send; });
}

// --- the coordinator

TEST(ThreePhaseCommit_7_5, IfAllVotesWereYesTheCoordinatorSendsPreCommitToAllParticipants) {
  Harness n = coordinator();
  n.deliver(VoteCast{kTxn, Vote::yes}, n2);
  n.deliver(VoteCast{kTxn, Vote::yes}, n2);  // a copy
  EXPECT_EQ(prepared_for(n, Outcome::commit), 0u);
  n.deliver(VoteCast{kTxn, Vote::yes}, n3);
  EXPECT_EQ(prepared_for(n, Outcome::commit), 3u);
}

TEST(ThreePhaseCommit_7_5, IfAnyVoteWasNoItDecidesAbortAndSendsAbort) {
  Harness n = coordinator();
  n.deliver(VoteCast{kTxn, Vote::no}, n3);
  EXPECT_EQ(decided(n), Outcome::abort);
  EXPECT_EQ(told(n, n2), Outcome::abort);
}

TEST(ThreePhaseCommit_7_5, IfItTimesOutWaitingForVotesItDecidesAbort) {
  Harness n = coordinator();
  n.deliver(VoteCast{kTxn, Vote::yes}, n2);
  n.fire(Timer::votes, kTxn.value);
  ASSERT_EQ(n.facts<Suspected>().size(), 1u);
  EXPECT_EQ(n.facts<Suspected>()[0].site, n3);
  EXPECT_EQ(told(n, n2), Outcome::abort);
}

TEST(ThreePhaseCommit_7_5, WhenAllHaveAcknowledgedItDecidesCommitAndSendsCommit) {
  Harness n = committing();
  n.deliver(Acknowledged{kTxn, kFirst}, n2);
  EXPECT_EQ(decided(n), std::nullopt);
  n.deliver(Acknowledged{kTxn, kFirst}, n3);
  EXPECT_TRUE(forced_first<commit::EndedRecord>(n));
  EXPECT_EQ(decided(n), Outcome::commit);
  EXPECT_EQ(told(n, n2), Outcome::commit);
}

TEST(ThreePhaseCommit_7_5, IfItTimesOutWaitingForAcknowledgementsItIgnoresThoseThatFailed) {
  Harness n = committing();
  n.deliver(Acknowledged{kTxn, kFirst}, n2);
  n.fire(Timer::votes, kTxn.value);
  EXPECT_EQ(decided(n), Outcome::commit);
}

// --- a participant

TEST(ThreePhaseCommit_7_5, AParticipantThatReceivesPreCommitRespondsWithAnAcknowledgement) {
  Harness n = voter();
  n.deliver(PreDecision{kTxn, kFirst, Outcome::commit}, n1);
  EXPECT_TRUE(n.last_sent<Acknowledged>(n1).has_value());
  EXPECT_EQ(n.facts<PreCommitted>().size(), 1u);
  EXPECT_EQ(decided(n), std::nullopt);
}

TEST(ThreePhaseCommit_7_5, AParticipantThatHasVotedYesMayNotDecideByItselfHoweverFarItIs) {
  for (const bool pre_committed : {false, true}) {
    Harness n = voter();
    if (pre_committed) n.deliver(PreDecision{kTxn, kFirst, Outcome::commit}, n1);
    n.fire(Timer::decision, kTxn.value);
    EXPECT_EQ(decided(n), std::nullopt);
    EXPECT_EQ(n.sent<StateRequest>().size(), 3u);
    EXPECT_EQ(n.facts<TookOver>().size(), 1u);
  }
}

TEST(ThreePhaseCommit_7_5, TheLowestOperationalProcessIsTheFirstToTakeOver) {
  Harness second = voter(n2), third = voter(n3);
  const auto patience = [](const Harness& n) { return n.timer_set(Timer::decision); };
  EXPECT_LT(patience(second), patience(third));
  third.deliver(StateRequest{kTxn, kSecond}, n2);  // and it begins anew for those that are invited
  EXPECT_TRUE(patience(third).has_value());
}

TEST(ThreePhaseCommit_7_5, WhoFollowsANewCoordinatorIgnoresTheOld) {
  Harness n = voter(n3);
  n.deliver(StateRequest{kTxn, kSecond}, n2);
  EXPECT_TRUE(n.last_sent<StateReport>(n2).has_value());
  n.deliver(PreDecision{kTxn, kFirst, Outcome::commit}, n1);
  EXPECT_TRUE(n.sent<Acknowledged>().empty());
  EXPECT_TRUE(n.facts<PreCommitted>().empty());
  EXPECT_EQ(n.last_sent<Superseded>(n1)->election, kSecond);
}

TEST(ThreePhaseCommit_7_5, OfTwoThatTookOverAtOnceTheLowerLeads) {
  Harness n = successor();
  n.deliver(StateRequest{kTxn, {1, n3}}, n3);
  EXPECT_TRUE(n.last_sent<Superseded>(n3).has_value());
  n.deliver(StateRequest{kTxn, {1, n1}}, n1);
  EXPECT_TRUE(n.last_sent<StateReport>(n1).has_value());
  n.deliver(report(kUncertain), n3);  // which it had asked before
  n.fire(Timer::votes, kTxn.value);
  EXPECT_EQ(decided(n), std::nullopt);
}

// --- the termination rules

TEST(ThreePhaseCommit_7_5, TR1_IfSomeProcessIsAbortedTheCoordinatorDecidesAbort) {
  Harness n = successor();
  n.deliver(Decision{kTxn, Outcome::abort}, n3);
  EXPECT_EQ(decided(n), Outcome::abort);
  EXPECT_EQ(told(n, n1), Outcome::abort);
}

TEST(ThreePhaseCommit_7_5, TR1_AProcessThatHasNotVotedIsAborted) {
  Harness n = worker(n3);
  n.deliver(StateRequest{kTxn, kSecond}, n2);
  EXPECT_TRUE(forced_first<commit::EndedRecord>(n));
  EXPECT_EQ(told(n, n2), Outcome::abort);
  n.deliver(VoteRequest{kTxn, Parties{{n1, 0}, {n2, 0}, {n3, 0}}}, n1);
  EXPECT_EQ(n.last_sent<VoteCast>(n1)->vote, Vote::no);
}

TEST(ThreePhaseCommit_7_5, TR2_IfSomeProcessIsCommittedTheCoordinatorDecidesCommit) {
  Harness n = successor();
  n.deliver(Decision{kTxn, Outcome::commit}, n3);
  EXPECT_TRUE(forced_first<commit::EndedRecord>(n));
  EXPECT_EQ(told(n, n1), Outcome::commit);
}

TEST(ThreePhaseCommit_7_5, TR3_IfAllThatReportTheirStateAreUncertainItDecidesAbort) {
  Harness n = successor();
  n.deliver(report(kUncertain), n3);
  EXPECT_EQ(decided(n), std::nullopt);  // n1 may still answer
  n.fire(Timer::votes, kTxn.value);
  EXPECT_EQ(decided(n), Outcome::abort);
  EXPECT_EQ(told(n, n3), Outcome::abort);
}

TEST(ThreePhaseCommit_7_5, TR4_IfSomeAreCommittableItFirstSendsPreCommitAndThenDecidesCommit) {
  Harness n = successor();
  n.deliver(report(kPreCommitted), n3);
  n.fire(Timer::votes, kTxn.value);
  EXPECT_EQ(prepared_for(n, Outcome::commit), 3u);
  EXPECT_EQ(decided(n), std::nullopt);
  n.settle();
  n.deliver(Acknowledged{kTxn, kSecond}, n3);
  n.fire(Timer::votes, kTxn.value);
  EXPECT_EQ(decided(n), Outcome::commit);
}

// --- recovery

TEST(ThreePhaseCommit_7_5, ARecoveringProcessAsksAndTakesNoPartInTheTermination) {
  Harness n = voter();
  n.deliver(PreDecision{kTxn, kFirst, Outcome::commit}, n1);
  n.crash_and_recover();
  EXPECT_EQ(n.sent<Inquiry>().size(), 2u);
  n.deliver(StateRequest{kTxn, {1, n3}}, n3);
  EXPECT_TRUE(n.last_sent<Absent>(n3).has_value());
  EXPECT_TRUE(n.sent<StateReport>().empty());
  n.fire(Timer::decision, kTxn.value);
  EXPECT_TRUE(n.sent<StateRequest>().empty());
  EXPECT_EQ(n.sent<Inquiry>().size(), 2u);
  n.deliver(Decision{kTxn, Outcome::commit}, n3);
  EXPECT_EQ(decided(n), Outcome::commit);
}

TEST(ThreePhaseCommit_7_5, AnOperationalProcessDoesNotAnswerWhileItIsUndecidedItself) {
  Harness n = voter();
  n.deliver(Inquiry{kTxn}, n3);
  EXPECT_TRUE(n.effects().empty());
}

TEST(ThreePhaseCommit_7_5, AfterATotalFailureItAbortsOnceAllHaveRecoveredUndecided) {
  Harness n = voter();
  n.crash_and_recover();
  n.deliver(Absent{kTxn}, n3);
  n.deliver(Absent{kTxn}, n3);
  EXPECT_EQ(decided(n), std::nullopt);  // n1 may have committed
  n.deliver(Absent{kTxn}, n1);
  EXPECT_EQ(decided(n), Outcome::abort);
  EXPECT_EQ(n.facts<TotalFailure>().size(), 1u);
}

TEST(ThreePhaseCommit_7_5, ARecoveredProcessCountsOnceTowardsATotalFailure) {
  Harness n = voter();
  n.crash_and_recover();
  n.deliver(Absent{kTxn}, n2);
  n.deliver(Absent{kTxn}, n3);
  EXPECT_EQ(decided(n), std::nullopt);
  n.deliver(Absent{kTxn}, n1);
  EXPECT_EQ(decided(n), Outcome::abort);
}

// --- a quorum

TEST(QuorumCommit, AProcessWritesWhomItFollowsAndHowFarItIsBeforeItAnswers) {
  Harness n = voter(n3, Termination::quorum);
  n.deliver(StateRequest{kTxn, kSecond}, n2);
  EXPECT_TRUE(forced_first<PositionRecord>(n));
  n.deliver(PreDecision{kTxn, kSecond, Outcome::commit}, n2);
  EXPECT_TRUE(forced_first<PositionRecord>(n));
  n.crash_and_recover();
  n.deliver(StateRequest{kTxn, {2, n2}}, n2);
  const Position kept{{2, n2}, kSecond, Outcome::commit};
  ASSERT_TRUE(n.last_sent<StateReport>(n2).has_value());
  EXPECT_EQ(hash_of(n.last_sent<StateReport>(n2)->position), hash_of(kept));
}

TEST(QuorumCommit, TheCoordinatorCommitsWithTheAcknowledgementsOfAQuorum) {
  Harness n = committing(Termination::quorum);
  n.deliver(Acknowledged{kTxn, kFirst}, n3);  // and its own
  EXPECT_EQ(decided(n), Outcome::commit);
}

TEST(QuorumCommit, IfTheLatestAttemptWasToCommitItSendsPreCommit) {
  Harness n = successor(Termination::quorum);
  n.deliver(report(kPreCommitted), n3);
  EXPECT_EQ(prepared_for(n, Outcome::commit), 3u);
}

TEST(QuorumCommit, ElseItSendsPreAbortAndAbortsWithAQuorum) {
  Harness n = successor(Termination::quorum);
  n.deliver(report(kUncertain), n3);
  EXPECT_EQ(prepared_for(n, Outcome::abort), 3u);
  EXPECT_EQ(decided(n), std::nullopt);
  n.settle();
  n.deliver(Acknowledged{kTxn, kSecond}, n3);
  EXPECT_EQ(decided(n), Outcome::abort);
}

TEST(QuorumCommit, WithoutAQuorumItIsBlocked) {
  Harness n = successor(Termination::quorum);
  n.fire(Timer::votes, kTxn.value);
  EXPECT_EQ(decided(n), std::nullopt);
  EXPECT_TRUE(n.sent<PreDecision>().empty());
  n.fire(Timer::decision, kTxn.value);  // and tries again
  EXPECT_EQ(n.last_sent<StateRequest>(n3)->election, (Election{2, n2}));
}

}  // namespace
}  // namespace ordain::three_phase
