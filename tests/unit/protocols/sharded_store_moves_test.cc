// A shard goes from one group to another: with all that was written to it, once, and with no
// transaction that is half here and half there.
#include <gtest/gtest.h>

#include "protocols/sharding/store/facts.h"
#include "tests/support/store_steps.h"

namespace ordain::sharded_store {
namespace {

using commit::Executed;
using kv::Status;
using two_phase::Prepare;
using two_phase::VoteCast;

const Change kFirstShardToN3{ChangeKind::move, 0, n3};

TEST(ShardMove, TakesAlongWhatWasWritten) {
  Store store;
  store.ask(n2, 1, {write(0, 10), write(4, 40)});
  store.settle();
  store.change(kFirstShardToN3);
  store.settle();
  EXPECT_EQ(store.value(n3, 0), 10);
  EXPECT_FALSE(store.value(n2, 0));
  EXPECT_EQ(store.value(n4, 4), 40);
  for (const NodeId group : {n2, n3, n4}) {
    EXPECT_EQ(store.at(group).placement.number, 2u);
    EXPECT_FALSE(store[group].open);
  }
  store.ask(n2, 2, {read(0), read(4)});
  store.settle();
  EXPECT_EQ(store.answers.back().result.body.as<Transaction>().begin()->value, 10);
}

TEST(ShardMove, ReportsTheWritesThatWereInstalledNotThoseThatWereSent) {
  for (const bool partial : {false, true}) {
    Config config;
    if (partial) config.planted.add(Mutant::partial_install);
    Store store(config);
    store.ask(n2, 1, {write(0, 10), write(1, 11)});
    store.settle();
    store.change(kFirstShardToN3);
    store.settle();
    EXPECT_EQ(store.told<ShardArrived>().at(0).second.writes, partial ? 1u : 2u);
  }
}

TEST(ShardMove, LeavesPinnedKeysWhereTheyAre) {
  const uint64_t pinned = commit::pinned_key(1, n4, 4);
  Store store;
  store.ask(n2, 1, {write(pinned, 5)});
  store.settle();
  store.change({ChangeKind::move, 5, n2});  // the last shard, which has no upper bound
  store.settle();
  store.ask(n2, 2, {add(pinned, 1)});
  store.settle();
  EXPECT_EQ(store.value(n4, pinned), 6);
  EXPECT_FALSE(store.value(n2, pinned));
}

TEST(ShardMove, WorkThatNobodyHasVotedForIsTriedAgainWhereTheDataIs) {
  Store store;
  const auto slow = [](const Letter& letter) {
    return letter.from == n4 && letter.what.is<Executed>();
  };
  store.ask(n2, 1, {write(0, 10), write(4, 40)});
  store.settle(slow);
  store.change(kFirstShardToN3);
  store.settle(slow);
  EXPECT_TRUE(store.answers.empty());
  ASSERT_TRUE(store.has_timer(n2, Timer::restart, txn(1, 1)));
  store.fire(n2, Timer::restart, txn(1, 1));
  store.settle();
  ASSERT_EQ(store.answers.size(), 1u);
  EXPECT_EQ(store.answers[0].result.status, Status::ok);
  EXPECT_EQ(store.value(n3, 0), 10);
  EXPECT_FALSE(store.value(n2, 0));
  EXPECT_TRUE(store.free_of_locks());
}

// Its coordinator has asked for the votes when the data goes: it aborts everywhere.
TEST(ShardMove, ATransactionThatLosesItsDataBeforeItsVoteAborts) {
  Store store;
  store.ask(n4, 1, {write(0, 10), write(4, 40)});
  store.settle(is<Prepare>);
  store.change(kFirstShardToN3);
  store.settle(is<Prepare>);
  store.settle();
  EXPECT_EQ(store.answers.back().result.status, Status::aborted);
  EXPECT_FALSE(store.value(n3, 0));
  EXPECT_FALSE(store.value(n4, 4));
  EXPECT_TRUE(store.free_of_locks());
}

TEST(ShardMove, WaitsForATransactionThatWasVotedFor) {
  Store store;
  store.ask(n4, 1, {write(0, 10), write(4, 40)});
  store.settle(is<VoteCast>);
  store.change(kFirstShardToN3);
  store.settle(is<VoteCast>);
  EXPECT_TRUE(store[n2].open);
  EXPECT_FALSE(store[n2].sent);
  store.settle();
  EXPECT_EQ(store.answers.back().result.status, Status::ok);
  EXPECT_EQ(store.value(n3, 0), 10);
  EXPECT_FALSE(store[n2].open);
}

TEST(ShardMove, WhoComesTooEarlyWaitsForTheShard) {
  Store store;
  store.change(kFirstShardToN3);
  store.settle(to<Configuration>(n2));
  store.ask(n3, 1, {write(0, 5)});
  store.settle(to<Configuration>(n2));
  EXPECT_TRUE(store.answers.empty());
  store.settle();
  ASSERT_EQ(store.answers.size(), 1u);
  EXPECT_EQ(store.answers[0].result.status, Status::ok);
  EXPECT_EQ(store.value(n3, 0), 5);
}

// At each moment of it, on either side.
TEST(ShardMove, OutlivesACrash) {
  const std::vector<two_phase::Which> moments{to<Configuration>(n2), to<Configuration>(n3),
                                              is<Handover>, is<TakenOver>};
  for (const two_phase::Which& moment : moments) {
    for (const NodeId victim : {n2, n3}) {
      Store store;
      store.ask(n2, 1, {write(0, 10)});
      store.settle();
      store.change(kFirstShardToN3);
      store.settle(moment);
      store.crash(victim);
      store.settle();
      if (store.has_timer(n2, Timer::hand_over, commit::Txn(0)))
        store.fire(n2, Timer::hand_over, commit::Txn(0));
      store.settle();
      EXPECT_EQ(store.value(n3, 0), 10);
      EXPECT_FALSE(store.value(n2, 0));
      EXPECT_FALSE(store[n2].open || store[n3].open);
    }
  }
}

TEST(ShardMove, AnOldConfigurationAndACopyOfTheShardChangeNothing) {
  Store store;
  store.change(kFirstShardToN3);
  store.settle();
  const Letter shard = store.copy(to<Handover>(n3));
  store.ask(n3, 1, {write(0, 5)});
  store.settle();
  store.arrive(shard);
  store.settle();
  store.change({ChangeKind::move, 0, n4});
  const Letter third = store.under_way.front();
  store.settle();
  store.change({ChangeKind::move, 0, n2});
  store.settle();
  store.arrive(third);
  store.settle();
  EXPECT_EQ(store.value(n2, 0), 5);
  EXPECT_EQ(store.at(n2).placement.number, 4u);
}

// The answer was lost with the coordinator, and the data has moved since.
TEST(ShardMove, WhatWasDoneIsNotDoneAgainByTheNewOwner) {
  Store store;
  store.ask(n4, 1, {write(0, 10)});
  store.settle();
  store.ask(n4, 2, {write(0, 20)});
  store.settle();
  store.change(kFirstShardToN3);
  store.settle();
  store.crash(n4);
  store.ask(n4, 1, {write(0, 10)}, store.at(n4).incarnation);
  store.settle();
  EXPECT_EQ(store.answers.back().result.status, Status::stale);
  EXPECT_EQ(store.value(n3, 0), 20);
}

// The shard brings along what somebody who waits for it wants to do.
TEST(ShardMove, NorByOneThatHasWaitedForIt) {
  Store store;
  store.ask(n4, 1, {write(0, 10)});
  store.settle();
  store.change(kFirstShardToN3);
  store.settle(is<Handover>);
  store.crash(n4);
  store.ask(n4, 1, {write(0, 10)}, store.at(n4).incarnation);
  store.settle(is<Handover>);
  store.settle();
  EXPECT_EQ(store.answers.back().result.status, Status::stale);
  EXPECT_EQ(store.told<commit::KeyWritten>().size(), 1u);
}

TEST(ShardMap, AClientThatComesToTheWrongGroupIsServedAndSentANewerMap) {
  Store store;
  store.ask(n3, 1, {write(0, 10)});
  EXPECT_EQ(store.last_step(n3).sent<commit::Placement>().size(), 1u);
  store.settle();
  EXPECT_EQ(store.answers.back().result.status, Status::ok);
  store.ask(n2, 2, {write(0, 20)});
  EXPECT_TRUE(store.last_step(n2).sent<commit::Placement>().empty());
}

}  // namespace
}  // namespace ordain::sharded_store
