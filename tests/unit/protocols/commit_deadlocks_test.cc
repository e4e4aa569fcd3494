// Transactions that are in each other's way, under each rule, across sites.
#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "tests/support/commit_steps.h"
#include "tests/support/samples.h"
#include "tests/support/scenarios.h"

namespace ordain::two_phase {
namespace {

using commit::Deadlocks;
using commit::Execute;
using commit::Executed;
using commit::Probe;
using commit::RolledBack;
using commit::Timer;
using kv::Status;

Sites with(Deadlocks rule) {
  Config config;
  config.deadlocks = rule;
  return Sites(3, config);
}

// t1 has locked key 1 and t2 key 2; each needs the other's.
Sites in_a_circle(Deadlocks rule) {
  Sites sites = with(rule);
  sites.ask(n1, 1, {add(1, -10), add(2, 10)});
  const auto t1_at_n3 = [](const Letter& letter) {
    return letter.to == n3 && letter.what.is<Execute>() && letter.what.as<Execute>().txn == txn(1);
  };
  sites.settle([&](const Letter& letter) { return t1_at_n3(letter) || is<Executed>(letter); });
  sites.ask(n1, 2, {add(2, -5), add(1, 5)});
  sites.settle([&](const Letter& letter) {
    return t1_at_n3(letter) || is<Executed>(letter) || is<Probe>(letter);
  });
  return sites;
}

void expect_both_done(Sites& sites) {
  sites.settle();
  sites.fire(n1, Timer::restart, txn(2, 1));
  sites.settle();
  ASSERT_EQ(sites.answers.size(), 2u);
  for (const kv::Reply& answer : sites.answers) EXPECT_EQ(answer.result.status, Status::ok);
  EXPECT_EQ(sites[n2].site.values.at(1), 95);
  EXPECT_EQ(sites[n3].site.values.at(2), 105);
  EXPECT_TRUE(sites.free_of_locks());
}

TEST(CommitDeadlocks, ACircleAcrossSitesIsFoundAndItsYoungestTriedAgain) {
  Sites sites = in_a_circle(Deadlocks::detect);
  expect_both_done(sites);
  const auto undone = sites.told<RolledBack>();
  ASSERT_FALSE(undone.empty());
  EXPECT_EQ(undone[0].second.txn, txn(2));
  EXPECT_EQ(undone[0].second.reason, Reason::deadlock);
}

// t1 and t2 wait for each other, and t3 for both. Its question is no answer to them: were it passed
// on whenever it comes by, it would go round between them, and there would be more and more of it.
TEST(CommitDeadlocks, ASearchTakesEachWayOnce) {
  Sites sites = in_a_circle(Deadlocks::detect);
  sites.lose(is<Probe>);
  sites.ask(n1, 3, {add(1, -1)});
  int by_t3 = 0;
  sites.settle([&](const Letter& letter) {
    by_t3 += is<Probe>(letter) && letter.what.as<Probe>().initiator == txn(3) ? 1 : 0;
    return false;
  });
  const int edges = 4;    // t3 waits for t1 and t2, those for each other
  const int at_work = 2;  // sites that t1 and t2 wait at
  EXPECT_EQ(by_t3, edges + at_work);
  EXPECT_TRUE(sites.told<RolledBack>().empty());
}

TEST(CommitDeadlocks, ALaterSearchGoesThroughWhereOneWasLost) {
  Sites sites = in_a_circle(Deadlocks::detect);
  const auto to_site = [](const Letter& letter) {
    return is<Probe>(letter) && letter.what.as<Probe>().at_site;
  };
  for (int lost = 0; lost < 3; ++lost) {
    sites.settle(to_site);
    EXPECT_FALSE(sites.under_way.empty());
    sites.lose(to_site);
    sites.fire(n2, Timer::probe, txn(2));
  }
  expect_both_done(sites);
}

// Whoever waits for accounts here waits for others that do. Nothing is lost and nobody crashes: so
// a transaction that hears nothing for seconds stands in a circle that was not found.
TEST(CommitDeadlocks, NoCircleIsLeftToTheCoordinatorsPatience) {
  const Scenario scenario = test::load(test::scenario_path("two_phase_commit/deadlocks"),
                                       {"/config/work_timeout=\"3s\"", "/clients/accounts=3"});
  const RunSpec spec = make_run_spec(scenario, builtin_registry());
  RunOptions options;
  options.record_trace = true;
  uint64_t found = 0;
  const uint64_t seeds = test::sample(5, 20);
  for (uint64_t seed = 1; seed <= seeds; ++seed) {
    for (const TraceEvent& event : run(spec, seed, options).trace) {
      if (event.kind != EventKind::fact) continue;
      EXPECT_FALSE(event.fact.is<commit::Suspected>()) << "seed " << seed;
      if (event.fact.is<RolledBack>())
        found += event.fact.as<RolledBack>().reason == Reason::deadlock ? 1 : 0;
    }
  }
  EXPECT_GT(found, 10 * seeds);
}

TEST(CommitDeadlocks, WithWaitDieTheYoungerOneDiesInsteadOfWaiting) {
  Sites sites = in_a_circle(Deadlocks::wait_die);
  const auto undone = sites.told<RolledBack>();
  ASSERT_FALSE(undone.empty());
  EXPECT_EQ(undone[0].second.txn, txn(2));
  EXPECT_EQ(undone[0].second.reason, Reason::in_the_way);
  expect_both_done(sites);
}

TEST(CommitDeadlocks, WithWoundWaitTheOlderOneTakesTheLock) {
  Sites sites = in_a_circle(Deadlocks::wound_wait);
  EXPECT_TRUE(sites.told<RolledBack>().empty());  // the younger one waits for the older at n2
  expect_both_done(sites);
  EXPECT_EQ(sites.told<RolledBack>()[0].second.txn, txn(2));
}

TEST(CommitDeadlocks, WhatHasVotedYesIsNotWounded) {
  Sites sites = with(Deadlocks::wound_wait);
  sites.ask(n1, 2, {add(1, -10), add(2, 10)});
  sites.settle(is<VoteCast>);
  sites.ask(n1, 1, {add(1, -20), add(2, 20)});
  sites.settle(is<VoteCast>);
  EXPECT_TRUE(sites.told<RolledBack>().empty());
  sites.settle();
  EXPECT_EQ(sites.answers.size(), 2u);
  EXPECT_EQ(sites[n2].site.values.at(1), 70);
}

// What it has read is out of date, and a late copy of the request must not make up for it unseen.
TEST(CommitDeadlocks, WhatWasWoundedIsNotVotedForThoughACopyOfItsWorkArrives) {
  Sites sites = with(Deadlocks::wound_wait);
  const auto younger = [](const Letter& letter) {
    return letter.what.is<Prepare>() && letter.what.as<Prepare>().txn == txn(2);
  };
  sites.ask(n1, 2, {read(1), write(2, 20)});
  sites.settle(younger);
  const Letter copy = sites.copy(to<Execute>(n2));
  sites.ask(n1, 1, {write(1, 10)});
  sites.settle(younger);
  ASSERT_EQ(sites[n2].site.values.at(1), 10);
  sites.arrive(copy);
  sites.settle();
  ASSERT_EQ(sites.answers.size(), 2u);
  EXPECT_EQ(sites.answers[1].result.status, Status::aborted);
  EXPECT_TRUE(sites[n3].site.values.empty());
}

// The circle is gone by the time that the question comes back: somebody else has given way.
TEST(CommitDeadlocks, ALateProbeDoesNotUndoWhatHasVotedYes) {
  Sites sites = with(Deadlocks::detect);
  sites.ask(n1, 2, {add(1, -10), add(2, 10)});
  sites.settle(is<Decision>);
  sites.ask(n1, 1, {add(1, -20)});
  sites.settle(is<Decision>);
  ASSERT_EQ(sites[n2].site.locks.waits_for(txn(1)), std::vector{txn(2)});
  sites.arrive({n1, n2, Payload::make(Probe{txn(2), n3, 1, txn(1), true})});
  sites.settle();
  EXPECT_EQ(sites[n2].site.values.at(1), 70);
  EXPECT_EQ(sites[n3].site.values.at(2), 110);
}

// Its coordinator may have crashed, and then nobody will ever tell it to roll back.
TEST(CommitDeadlocks, WorkThatWaitsForALockDoesNotWaitForEver) {
  Sites sites = with(Deadlocks::detect);
  sites.ask(n1, 1, {write(1, 10)});
  sites.settle(is<Executed>);
  sites.ask(n1, 2, {write(1, 20)});
  sites.settle(is<Executed>);
  EXPECT_TRUE(sites.has_timer(n2, Timer::idle, txn(1)));
  EXPECT_TRUE(sites.has_timer(n2, Timer::idle, txn(2)));
}

}  // namespace
}  // namespace ordain::two_phase
