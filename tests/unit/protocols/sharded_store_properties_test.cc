// Each property of the sharded store: facts that must break it, and facts that must not.
#include <gtest/gtest.h>

#include "protocols/sharding/store/properties.h"

namespace ordain::sharded_store {
namespace {

using commit::Decided;
using commit::KeyWritten;
using commit::Outcome;
using commit::Reason;
using commit::txn_of;

constexpr NodeId n1{0}, n2{1}, n3{2}, c1{3}, c2{4};
constexpr commit::Txn t1 = txn_of(1, 0), t2 = txn_of(2, 0);

template <class P>
struct Told {
  P property;
  Report report;
  uint64_t event = 0;

  template <class F>
  Told& fact(NodeId node, const F& what) {
    property.on_fact({Fact::of(what), node, Time{}, event++}, report);
    return *this;
  }
  Told& invoke(NodeId client, uint64_t number) {
    OpRecord record;
    record.op.phase = OpPhase::invoke;
    record.op.number = number;
    record.client = client;
    property.on_operation(record, report);
    return *this;
  }
  std::string reason() const {
    return report.violations().empty() ? "" : report.violations()[0].reason;
  }
};

TEST(OneOwner, WhoServesAShardBeforeTheLastOwnerHasLetGoBreaksIt) {
  Told<OneOwner> told;
  told.fact(n2, ShardLeft{2, 0, 4}).fact(n3, ShardArrived{2, 0, 4, 0});
  EXPECT_EQ(told.reason(), "");
  told.fact(n2, ShardArrived{3, 0, 4, 0});
  EXPECT_EQ(told.reason(),
            "n2 serves k0-k3 in configuration 3 before the previous owner has released the shard");
}

TEST(OneOwner, TwoThatServeItBreakItOneThatSaysSoTwiceDoesNot) {
  Told<OneOwner> told;
  told.fact(n2, ShardLeft{2, 0, 4}).fact(n3, ShardArrived{2, 0, 4, 0});
  told.fact(n3, ShardArrived{2, 0, 4, 0}).fact(n2, ShardLeft{2, 0, 4});
  EXPECT_EQ(told.reason(), "");
  told.fact(n2, ShardArrived{2, 0, 4, 0});
  EXPECT_NE(told.reason().find("and so does n3"), std::string::npos);
}

TEST(OneOwner, AFormerOwnerThatReturnsToItsOldConfigurationBreaksIt) {
  Told<OneOwner> told;
  told.fact(n1, ConfigurationMade{2, 0, 4, n2, n3, 2});
  told.fact(n2, ConfigurationTakenUp{2, 0}).fact(n2, ShardLeft{2, 0, 4});
  told.fact(n3, ConfigurationTakenUp{2, 0}).fact(n3, ShardArrived{2, 0, 4, 0});
  EXPECT_EQ(told.reason(), "");
  told.fact(n2, ConfigurationTakenUp{1, 0});
  EXPECT_EQ(told.reason(),
            "n2 serves k0 in configuration 1, while n3 serves it in configuration 2");
}

TEST(ConfigurationsMonotone, AGroupThatGoesBackBreaksItOneThatTellsItLateDoesNot) {
  Told<ConfigurationsMonotone> told;
  told.fact(n2, ConfigurationTakenUp{2, 0}).fact(n3, ConfigurationTakenUp{1, 0});
  told.fact(n2, ConfigurationTakenUp{3, 1}).fact(n2, ConfigurationTakenUp{2, 0});
  EXPECT_EQ(told.reason(), "");
  told.fact(n2, ConfigurationTakenUp{2, 2});
  EXPECT_EQ(told.reason(), "n2 goes from configuration 3 back to 2");
}

TEST(NoWriteLost, TwoWritesInOnePlaceBreakIt) {
  Told<NoWriteLost> told;
  told.fact(n2, KeyWritten{t1, 7, 1}).fact(n2, KeyWritten{t1, 8, 1});
  told.fact(n2, KeyWritten{t1, 7, 1});
  EXPECT_EQ(told.reason(), "");
  told.fact(n3, KeyWritten{t2, 7, 1});
  EXPECT_EQ(told.reason(), "t1 and t2 are both write number 1 to k7: n3 lost one of them");
}

TEST(NoWriteLost, AShardThatArrivesWithTooLittleBreaksIt) {
  Told<NoWriteLost> told;
  told.fact(n2, KeyWritten{t1, 0, 1}).fact(n2, KeyWritten{t2, 0, 2}).fact(n2, KeyWritten{t2, 5, 1});
  told.fact(n3, ShardArrived{2, 0, 4, 2});
  EXPECT_EQ(told.reason(), "");
  told.fact(n2, ShardArrived{3, 0, 4, 1});
  EXPECT_EQ(told.reason(), "a move lost data: of 2 writes to k0-k3, only 1 arrived at n2");
}

TEST(NoWriteLost, AFormerOwnersWriteBreaksItUnlessTheShardArrivedWithIt) {
  Told<NoWriteLost> told;
  told.fact(n3, ShardArrived{2, 0, 4, 1}).fact(n2, KeyWritten{t1, 0, 1});
  EXPECT_EQ(told.reason(), "");
  told.fact(n2, KeyWritten{t2, 1, 1});
  EXPECT_EQ(told.reason(), "a move lost data: n2 applies t2 to k1 after the shard has moved to n3");
}

TEST(NoWriteLost, ANewOwnerMayWriteAlthoughItsReportOfTheArrivalWasLost) {
  Told<NoWriteLost> told;
  told.fact(n3, ShardArrived{2, 0, 4, 0}).fact(n1, ConfigurationMade{3, 0, 4, n3, n2, 2});
  EXPECT_EQ(told.fact(n2, KeyWritten{t1, 0, 1}).reason(), "");
}

TEST(DoneOnce, ASecondAttemptThatIsCarriedOutBreaksIt) {
  Told<DoneOnce> told;
  told.fact(n2, KeyWritten{t1, 0, 1}).fact(n2, KeyWritten{t1, 0, 1}).fact(n3, KeyWritten{t1, 4, 1});
  EXPECT_EQ(told.reason(), "");
  told.fact(n3, KeyWritten{txn_of(1, 0, 1), 0, 2});
  EXPECT_EQ(told.reason(), "n3 applies t1 to k0 a second time");
}

TEST(ShardsSettle, WaitsForTheConfigurationThatWasTheLastAtTheHealing) {
  Told<ShardsSettle> told;
  told.property.on_heal({n1, n2, n3});
  EXPECT_EQ(told.property.pending(), "");
  told.fact(n1, ConfigurationMade{2, 0, 4, n2, n3, 2});
  told.property.on_heal({n1, n2, n3});
  told.fact(n1, ConfigurationMade{3, 0, 4, n3, n2, 2});
  EXPECT_EQ(told.property.pending(), "the shard move of configuration 2");
  told.fact(n1, ConfigurationSettled{2});
  EXPECT_EQ(told.property.pending(), "");
}

TEST(ExternalConsistency, ALaterTransactionWithAnEarlierTimestampBreaksIt) {
  const auto commits = [](commit::Txn txn) { return Decided{txn, Outcome::commit, Reason::none}; };
  const LocalTime early{1'000'000}, late{3'000'000};
  Told<ExternalConsistency> beside{ExternalConsistency(Setting{3, 2}), {}};
  beside.invoke(c1, 1).invoke(c2, 1);
  beside.fact(n1, Timestamped{t1, late}).fact(n1, commits(t1));
  beside.fact(n2, Timestamped{t2, early}).fact(n2, commits(t2));
  EXPECT_EQ(beside.reason(), "") << "they ran beside each other";
  Told<ExternalConsistency> after{ExternalConsistency(Setting{3, 2}), {}};
  after.invoke(c1, 1).fact(n1, Timestamped{t1, late}).fact(n1, commits(t1));
  after.invoke(c2, 1).fact(n2, Timestamped{t2, early}).fact(n2, commits(t2));
  EXPECT_EQ(after.reason(), "t2 began after t1 committed, but its timestamp is 2ms earlier");
}

}  // namespace
}  // namespace ordain::sharded_store
