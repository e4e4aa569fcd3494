// The checks after healing in all commit protocols: fresh transactions and lock tables. Also how
// coordinators retry, and the warning about groups that are not replicated sites.
#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "protocols/commit/properties/healing.h"
#include "sim/core/liveness_keys.h"
#include "sim/run/run.h"
#include "sim/scenario/in_vain.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/scenario.h"
#include "sim/scenario/swarm/served_keys.h"
#include "tests/support/commit_steps.h"

namespace ordain::commit {
namespace {

using two_phase::add;
using two_phase::is;
using two_phase::n1;
using two_phase::n2;
using two_phase::n3;
using two_phase::txn;

constexpr NodeId kFirstClient{3};
constexpr NodeBits kAllThree{0b111};

// A property of three sites, of which `needed` suffice, after the check has begun.
template <class P>
struct AfterHealing {
  P property;
  Report report;

  explicit AfterHealing(const std::vector<NodeId>& core = {n1, n2, n3}, uint32_t needed = 3)
      : property(ClusterSize{3, needed}) {
    property.on_heal(core);
    EXPECT_TRUE(property.reached()) << "without the check, as in live mode, nothing is required";
    fact(kFirstClient, LivenessCheckBegan{kAllThree});
  }
  template <class F>
  AfterHealing& fact(NodeId node, const F& what, Duration at = {}) {
    property.on_fact({Fact::of(what), node, Time{} + at, 0}, report);
    return *this;
  }
  bool reached() const { return property.reached() && property.pending().empty(); }
};

TEST(FreshTransactionCommits, NeedsAWriteAndAReadOverAllSites) {
  AfterHealing<FreshTransactionCommits> told;
  told.fact(kFirstClient, FreshCommitted{{0b011}, true});
  EXPECT_EQ(told.property.pending_signature(), "write");
  EXPECT_FALSE(told.fact(kFirstClient, FreshCommitted{kAllThree, true}).reached());
  EXPECT_EQ(told.property.pending_signature(), "read");
  EXPECT_TRUE(told.fact(kFirstClient, FreshCommitted{kAllThree, false}).reached());
}

TEST(FreshTransactionCommits, ExcusesMissingSitesAndAllIfTooManyAreMissing) {
  EXPECT_TRUE(AfterHealing<FreshTransactionCommits>({n1, n2, kFirstClient}).reached());
  EXPECT_TRUE(AfterHealing<FreshTransactionCommits>().fact(n3, Halted{}).reached());
  AfterHealing<FreshTransactionCommits> two({n1, n2}, 2);
  EXPECT_FALSE(two.reached());
  two.fact(kFirstClient, FreshCommitted{{0b011}, true});
  EXPECT_TRUE(two.fact(kFirstClient, FreshCommitted{{0b011}, false}).reached());
}

TEST(FreshTransactionCommits, OnlyNeedsTimeIfEachSiteCommitsSmallerTransactions) {
  const Time deadline = Time{} + seconds(10);
  AfterHealing<FreshTransactionCommits> told;
  const auto end = [&](uint64_t number, NodeBits sites, Outcome outcome) {
    told.fact(n1, VotesRequested{txn(number), sites}).fact(n1, Decided{txn(number), outcome});
    return told.property.progress(deadline);
  };
  EXPECT_EQ(end(1, {0b011}, Outcome::commit), "");
  EXPECT_EQ(end(2, {0b100}, Outcome::commit), "");
  EXPECT_EQ(end(3, {0b110}, Outcome::abort), "");
  EXPECT_NE(end(4, {0b110}, Outcome::commit), "");
  told.fact(kFirstClient, FreshCommitted{kAllThree, true}, milliseconds(50));
  EXPECT_EQ(told.property.progress(deadline), "");
  told.fact(kFirstClient, FreshCommitted{kAllThree, true}, seconds(9));
  EXPECT_NE(told.property.progress(deadline), "");
}

TEST(LockTablesEmpty, WaitsForEachTableAndForItsFirstEntriesOnly) {
  AfterHealing<LockTablesEmpty> told;
  told.fact(n1, LockListed{}).fact(n2, LockListed{4, txn(7), 1, 1});
  EXPECT_EQ(told.property.pending(), "the lock table of n2 still has t7 on k4");
  told.fact(n2, LockListed{1, txn(8), 1, 2}).fact(n2, LockListed{4, txn(7), 2, 2});
  EXPECT_EQ(told.property.pending_signature(), "stale_lock");
  told.fact(n2, LockListed{4, txn(8), 1, 1});
  EXPECT_EQ(told.property.pending_signature(), "not_listed");
  EXPECT_TRUE(told.fact(n3, LockListed{}).reached());
}

TEST(LockTablesEmpty, ExcusesSitesThatAMissingCoordinatorBlocks) {
  AfterHealing<LockTablesEmpty> told({n1, n2});
  EXPECT_TRUE(told.fact(n2, LockListed{4, txn(7), 1, 1}).reached());
}

TEST(CommitLockTable, APollAndADoubtReportTheRealTable) {
  two_phase::Sites sites(3);
  sites.ask(n1, 1, {two_phase::read(1), add(4, 1), add(4, 1), add(4, 1)});
  sites.settle(is<two_phase::Decision>);
  sites.fire(n2, Timer::decision, txn(1));
  EXPECT_EQ(sites.told<InDoubt>().at(0).second.locks, 2u);
  sites.ask(n2, 2, {}, kPollSession);
  const auto listed = sites.told<LockListed>();
  ASSERT_EQ(listed.size(), 2u);
  EXPECT_EQ(listed[1].second.key, 4u);
  EXPECT_EQ(listed[1].second.holder, txn(1));
}

// t1 keeps k1 locked, so each attempt at t2 dies.
two_phase::Sites with_blocked_transaction(Duration client_timeout) {
  two_phase::Config config;
  config.client_timeout = client_timeout;
  two_phase::Sites sites(3, config);
  for (const uint64_t operation : {1, 2}) {
    sites.ask(n1, operation, {add(1, 1)});
    sites.settle(is<two_phase::Prepare>);
  }
  return sites;
}

TEST(CommitRetries, EndWhenTheClientHasTimedOut) {
  two_phase::Sites sites = with_blocked_transaction(seconds(1));
  for (const uint64_t attempt : {1, 2}) {
    ASSERT_TRUE(sites.has_timer(n1, Timer::restart, txn(2, attempt)));
    sites.advance(n1, milliseconds(600));
    sites.fire(n1, Timer::restart, txn(2, attempt));
    sites.settle(is<two_phase::Prepare>);
  }
  EXPECT_FALSE(sites.has_timer(n1, Timer::restart, txn(2, 3)));
  EXPECT_EQ(sites.answers.at(0).result.status, kv::Status::aborted);
}

TEST(CommitRetries, BackOffWhenAConflictLasts) {
  two_phase::Sites sites = with_blocked_transaction({});
  const auto delay_after = [&](uint64_t attempt) {
    sites.fire(n1, Timer::restart, txn(2, attempt));
    sites.settle([](const auto& letter) { return !is<Execute>(letter) && !is<Executed>(letter); });
    return sites.last_step(n1).effects().back().delay;
  };
  EXPECT_EQ(delay_after(1), SiteConfig{}.restart);
  for (uint64_t attempt = 2; attempt < 50; ++attempt) delay_after(attempt);
  EXPECT_EQ(delay_after(50), SiteConfig{}.work_timeout);
}

Scenario scenario_with(const std::string& members, const std::vector<std::string>& settings = {}) {
  return load_scenario(R"({"name": "healing", "duration": "1s", )" + members + "}", "healing.json",
                       builtin_registry(), settings);
}

// Returns the violated properties, with the verdict if there are none.
std::string outcome_of(const Scenario& scenario, uint64_t seed) {
  const RunResult result = run(make_run_spec(scenario, builtin_registry()), seed);
  std::string out;
  for (const Violation& violation : result.violations) out += violation.property;
  return out.empty() ? std::string(enum_name(result.verdict)) : out;
}

// The clients finish long before healing. With a work timeout below a round trip, each of their
// transactions is refused. Ten sites do not fit into one transaction.
TEST(CommitAfterHealing, PassesOnlyIfATransactionCanCommit) {
  for (const std::string cluster : {
           R"("protocol": "two_phase_commit", "nodes": 10)",
           R"("protocol": "three_phase_commit", "nodes": 3)",
           R"("protocol": "paxos_commit", "nodes": 5)",
           R"("protocol": "sharded_store", "nodes": 4)",
           R"("protocol": "two_phase_commit", "groups": {"site": {"count": 2, "nodes": 3}})",
           R"("protocol": "sharded_store",
              "groups": {"controller": {"nodes": 1}, "shard": {"count": 2, "nodes": 3}})",
       }) {
    const std::string members = cluster + R"(, "network": {"delay": "2ms"},
        "clients": {"count": 1, "operations": 1, "timeout": "300ms"}, "liveness": {"bound": "3s"})";
    const Scenario correct = scenario_with(members);
    const Scenario hasty = scenario_with(members, {"/config/work_timeout=\"1ms\""});
    for (uint64_t seed = 1; seed <= 4; ++seed) {
      EXPECT_EQ(outcome_of(correct, seed), "pass") << cluster << " seed " << seed;
      EXPECT_EQ(outcome_of(hasty, seed), "fresh_transaction_commits")
          << cluster << " seed " << seed;
    }
  }
}

TEST(CommitAfterHealing, ReadsWithoutLocksMustCommitToo) {
  const Scenario scenario = scenario_with(R"("protocol": "sharded_store", "nodes": 3,
      "config": {"clock_error": "250ms"}, "clients": {"count": 1, "operations": 1})");
  EXPECT_EQ(outcome_of(scenario, 1), "fresh_transaction_commits");
}

// Returns the workload's keys that the check has asked for when it reports its reads.
std::set<uint64_t> checked_keys(const std::string& protocol, const std::string& clients) {
  const PreparedRun prepared =
      prepare_run(scenario_with(R"("protocol": ")" + protocol + R"(", "nodes": 3,
          "clients": {"count": 1, "operations": 1, "workload": "kv", )" +
                                clients + "}"),
                  builtin_registry());
  Run run(prepared.spec, 1, {true});
  while (run.step()) {
  }
  std::set<uint64_t> out;
  for (const TraceEvent& event : run.world().trace().events()) {
    if (event.fact.is<FreshCommitted>() && !event.fact.as<FreshCommitted>().writes) return out;
    if (!event.payload.is<kv::Request>()) continue;
    const kv::Command& command = event.payload.as<kv::Request>().command;
    if (command.sequence == 1 || !command.body.is<Transaction>()) continue;
    for (const TransactionPart& part : command.body.as<Transaction>()) {
      if (part.key < kFirstLivenessKey) out.insert(part.key);
    }
  }
  ADD_FAILURE() << "the check did not end";
  return out;
}

TEST(CommitAfterHealing, ReadsTheWorkloadsKeysOnRequest) {
  for (const char* protocol : {"two_phase_commit", "sharded_store"}) {
    EXPECT_TRUE(checked_keys(protocol, R"("keys": 3)").empty());
    EXPECT_EQ(checked_keys(protocol, R"("keys": 3, "liveness_keys": 8)"),
              (std::set<uint64_t>{0, 1, 2}));
    EXPECT_EQ(checked_keys(protocol, R"("keys": 1000, "liveness_keys": 8)").size(), 8U);
  }
}

TEST(CommitAfterHealing, OnlyClientsWithPinnedKeysNeedASetting) {
  const auto settings = [](const std::string& protocol, const std::string& more = "") {
    return default_swarm::served_keys(
        scenario_with(R"("protocol": ")" + protocol + R"(", "nodes": 3, "clients": {"count": 1})" +
                      more),
        builtin_registry());
  };
  EXPECT_EQ(settings("sharded_store"), std::vector<std::string>{"/clients/liveness_keys=8"});
  EXPECT_TRUE(settings("sharded_store", R"(, "liveness": false)").empty());
  EXPECT_TRUE(settings("raft").empty());
}

TEST(CommitAfterHealing, ALivenessPhaseThatIsTooShortIsUndecided) {
  const Scenario scenario = scenario_with(R"("protocol": "two_phase_commit", "nodes": 3,
      "clients": {"count": 1, "operations": 1}, "network": {"delay": "20ms"},
      "liveness": {"bound": "30ms"})");
  EXPECT_EQ(outcome_of(scenario, 1), "undecided");
}

TEST(CommitAfterHealing, ASiteThatLostItsDiskIsExcused) {
  const Scenario scenario = scenario_with(R"("protocol": "two_phase_commit", "nodes": 3,
      "clients": {"count": 1, "operations": 1}, "disk": {"budget": 1},
      "faults": [{"at": "500ms", "crash": "n2"}, {"at": "600ms", "wipe": "n2"}])");
  EXPECT_EQ(outcome_of(scenario, 1), "pass");
}

size_t group_warnings(const std::string& protocol, const std::string& group,
                      const std::string& more = "") {
  return scenario_warnings(scenario_with(R"("protocol": ")" + protocol + R"(", "groups": {")" +
                                         group + R"(": {"count": 3, "nodes": 3)" + more + "}}"))
      .size();
}

TEST(IndependentGroups, AreWarnedOfWhereTheyLookLikeReplicatedSites) {
  EXPECT_EQ(group_warnings("three_phase_commit", "site"), 1u);
  EXPECT_EQ(group_warnings("paxos_commit", "east"), 1u);
  EXPECT_EQ(group_warnings("two_phase_commit", "sites"), 1u);
  EXPECT_EQ(group_warnings("ring_store", "site"), 1u);
  EXPECT_EQ(group_warnings("two_phase_commit", "site"), 0u);
  EXPECT_EQ(group_warnings("raft", "shard"), 0u);
  EXPECT_EQ(group_warnings("paxos_commit", "site", R"(, "protocol": "paxos_commit")"), 0u);
}

}  // namespace
}  // namespace ordain::commit
