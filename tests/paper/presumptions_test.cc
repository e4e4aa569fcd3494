// Mohan, Lindsay and Obermarck, "Transaction Management in the R* Distributed Database Management
// System", ACM TODS 1986: what a coordinator presumes of a transaction that it knows nothing of,
// and what that saves. n1 coordinates; the keys 1 and 2 lie at n2 and n3.
#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario.h"
#include "tests/support/commit_steps.h"

namespace ordain::two_phase {
namespace {

using commit::EndedRecord;
using commit::Timer;

Sites asked(Presumption presumption, const std::vector<TransactionPart>& parts) {
  Config config;
  config.presumption = presumption;
  Sites out(3, config);
  out.ask(n1, 1, parts);
  out.settle(is<Prepare>);
  return out;
}
Sites transfer(Presumption presumption) { return asked(presumption, {add(1, -10), add(2, 10)}); }

// Whether the site's last step wrote such a record, and waits for it.
template <class R>
bool forced(const Sites& sites, NodeId site) {
  for (const Effect& effect : sites.last_step(site).effects()) {
    if (effect.kind == EffectKind::append && effect.payload.is<R>()) return !effect.urgent;
  }
  return false;
}

TEST(PresumedAbort_3, InTheAbsenceOfInformationTheCoordinatorSaysAbort) {
  Sites sites = transfer(Presumption::abort);
  sites.settle(is<VoteCast>);
  sites.lose(is<VoteCast>);
  sites.crash(n1);
  sites.fire(n2, Timer::decision, txn(1));
  sites.settle();
  EXPECT_TRUE(sites[n2].site.locks.by_key.empty());
  EXPECT_TRUE(sites[n2].site.values.empty());
}

TEST(PresumedAbort_3, AnAbortIsNeitherForcedNorAcknowledgedAndForgottenAtOnce) {
  Sites sites = transfer(Presumption::abort);
  sites.lose(to<Prepare>(n3));
  sites.settle();
  sites.fire(n1, Timer::votes, txn(1));
  EXPECT_FALSE(forced<DecidedRecord>(sites, n1));
  EXPECT_TRUE(sites[n1].ballots.empty());
  sites.settle(is<Acknowledged>);
  EXPECT_FALSE(forced<EndedRecord>(sites, n2));
  EXPECT_TRUE(sites.under_way.empty());
}

TEST(PresumedAbort_3, ACommitIsForgottenOnlyWhenAllHaveAcknowledgedIt) {
  Sites sites = transfer(Presumption::abort);
  sites.settle(is<Acknowledged>);
  EXPECT_TRUE(forced<EndedRecord>(sites, n2));
  sites.arrive(sites.copy(
      [](const Letter& letter) { return letter.from == n2 && letter.what.is<Acknowledged>(); }));
  EXPECT_EQ(sites[n1].ballots.size(), 1u);
  sites.settle();
  EXPECT_TRUE(sites[n1].ballots.empty());
}

TEST(PresumedAbort_3, WhoHasOnlyReadLetsGoWithItsVoteWritesNothingAndIsNotToldTheDecision) {
  Sites sites = asked(Presumption::abort, {add(1, -10), read(2)});
  sites.settle(is<VoteCast>);
  EXPECT_EQ(sites.copy(to<VoteCast>(n1)).what.as<VoteCast>().vote, Vote::read_only);
  EXPECT_TRUE(sites[n3].site.locks.by_key.empty());
  EXPECT_EQ(sites[n3].log.last, 0u);
  sites.settle(is<Decision>);
  ASSERT_EQ(sites.under_way.size(), 1u);
  EXPECT_EQ(sites.under_way[0].to, n2);
}

TEST(PresumedCommit_4, TheCoordinatorForcesWhomItAsksBeforeItAsks) {
  Sites sites = transfer(Presumption::commit);
  EXPECT_TRUE(forced<CollectingRecord>(sites, n1));
}

TEST(PresumedCommit_4, AfterACrashAmidTheVotesItAbortsAndTellsEverybody) {
  Sites sites = transfer(Presumption::commit);
  sites.settle(is<VoteCast>);
  sites.lose(is<VoteCast>);
  sites.crash(n1);
  EXPECT_TRUE(forced<DecidedRecord>(sites, n1));
  sites.settle(is<Acknowledged>);
  EXPECT_TRUE(forced<EndedRecord>(sites, n2));
  EXPECT_EQ(sites.under_way.size(), 2u);
  EXPECT_TRUE(sites[n2].site.values.empty());
}

TEST(PresumedCommit_4, ACommitIsNeitherForcedByParticipantsNorAcknowledged) {
  Sites sites = transfer(Presumption::commit);
  sites.settle(is<Acknowledged>);
  EXPECT_TRUE(sites.under_way.empty());
  EXPECT_FALSE(forced<EndedRecord>(sites, n2));
  EXPECT_TRUE(sites[n1].ballots.empty());
}

TEST(PresumedCommit_4, WhoForgetsACommitInACrashLearnsItAgainFromWhatIsPresumed) {
  Sites sites = transfer(Presumption::commit);
  sites.settle();
  sites.crash(n1);
  sites.crash(n2);
  EXPECT_EQ(sites[n2].doubts.size(), 1u);
  sites.settle();
  EXPECT_EQ(sites[n2].site.values.at(1), 90);
}

// What nobody needs to be told was never undecided.
TEST(PresumedCommit_4, ACrashDoesNotAbortWhatHadOnlyRead) {
  Sites sites = asked(Presumption::commit, {read(1), read(2)});
  sites.settle();
  ASSERT_EQ(sites.answers.back().result.status, kv::Status::ok);
  sites.crash(n1);
  sites.settle();
  for (const auto& [site, decided] : sites.told<commit::Decided>())
    EXPECT_EQ(decided.outcome, Outcome::commit) << site.value;
}

// --- what a whole transaction costs, as the paper compares it: forced writes, and messages from
// the first request for a vote on

struct Costs {
  uint64_t forced = 0;
  uint64_t messages = 0;
  friend bool operator==(const Costs&, const Costs&) = default;
  friend std::ostream& operator<<(std::ostream& out, const Costs& costs) {
    return out << costs.forced << " forced writes, " << costs.messages << " messages";
  }
};

Costs count(const std::vector<TraceEvent>& trace) {
  Costs out;
  bool begun = false;
  for (const TraceEvent& event : trace) {
    if (event.kind == EventKind::phase) break;  // the liveness check has transactions of its own
    begun = begun || event.kind == EventKind::operation;
    if (!begun || event.node.value > n3.value) continue;
    const Payload& said = event.payload;
    const bool votes = said.is<Prepare>() || said.is<VoteCast>() || said.is<Decision>() ||
                       said.is<Acknowledged>() || said.is<Inquiry>();
    if (event.kind == EventKind::write) ++out.forced;
    if (event.kind == EventKind::send && votes && event.peer != event.node) ++out.messages;
  }
  return out;
}

// One operation of one client: a transfer between the accounts at n2 and n3, or an audit.
Costs costs_of(const std::string& presumption, const std::string& audits,
               const std::string& faults = "") {
  const std::string text = R"({
    "name": "costs", "protocol": "two_phase_commit", "nodes": 3,
    "config": {"decision_timeout": "1s", "presumption": ")" +
                           presumption + R"("},
    "network": {"delay": "5ms"}, "disk": {"latency": "1ms"},
    "clients": {"operations": 1, "accounts": 3, "audits": ")" +
                           audits + R"("},
    "overrides": {"c1 key#0": 1, "c1 part#0": 0},
    "faults": [)" + faults +
                           R"(], "duration": "2s"})";
  const Scenario scenario = load_scenario(text, "costs.json", builtin_registry());
  RunOptions options;
  options.record_trace = true;
  const RunResult result = run(make_run_spec(scenario, builtin_registry()), 1, options);
  EXPECT_EQ(result.verdict, Verdict::pass);
  EXPECT_EQ(result.operations.invoked, 1u);
  return count(result.trace);
}

TEST(PresumptionCosts, ACommitOfTwoUpdatingParticipants) {
  EXPECT_EQ(costs_of("nothing", "0%"), (Costs{1 + 2 * 2, 4 * 2}));
  EXPECT_EQ(costs_of("abort", "0%"), (Costs{1 + 2 * 2, 4 * 2}));
  EXPECT_EQ(costs_of("commit", "0%"), (Costs{2 + 2, 3 * 2}));
}

// Both have voted yes, but one vote gets lost.
TEST(PresumptionCosts, AnAbortOfTwoThatVotedYes) {
  const std::string lost = R"({"when": {"fact": "voted", "node": "n3"},
    "partition": {"one_way": {"from": "n3", "to": "n1"}}, "for": "100ms"})";
  EXPECT_EQ(costs_of("nothing", "0%", lost), (Costs{1 + 2 * 2, 4 * 2}));
  EXPECT_EQ(costs_of("abort", "0%", lost), (Costs{2, 3 * 2}));
  EXPECT_EQ(costs_of("commit", "0%", lost), (Costs{2 + 2 * 2, 4 * 2}));
}

// n1 has an account, too; it asks itself for nothing.
TEST(PresumptionCosts, ATransactionThatOnlyReadsForcesNothingAndHasOnePhase) {
  EXPECT_EQ(costs_of("nothing", "100%"), (Costs{0, 2 * 2}));
  EXPECT_EQ(costs_of("abort", "100%"), (Costs{0, 2 * 2}));
}

}  // namespace
}  // namespace ordain::two_phase
