// Strict serializability as a property of a run: it hears operations and judges at the end.
#include "sim/check/isolation/strict_serializable.h"

#include <gtest/gtest.h>

namespace ordain::check::isolation {
namespace {

constexpr NodeId c1{3}, c2{4};

TransactionPart read(uint64_t key, int64_t value = 0) {
  return {PartKind::read, value != 0, key, value};
}
TransactionPart write(uint64_t key, int64_t value) { return {PartKind::write, true, key, value}; }

struct OfRun : PropertyOf<OfRun, StrictSerializable> {
  using PropertyOf::PropertyOf;
};

struct Story {
  OfRun property{true};
  Report report;
  uint64_t event = 0;

  void tell(NodeId client, uint64_t number, OpPhase phase,
            const std::vector<TransactionPart>& parts) {
    ordain::Transaction transaction;
    for (const TransactionPart& part : parts) transaction.add(part);
    OpEvent op;
    op.phase = phase;
    op.function = Function::txn;
    op.number = number;
    op.body = Payload::make(transaction);
    property.on_operation({op, client, Time{static_cast<int64_t>(event)}, event}, report);
    ++event;
  }
  // Invoked and answered at once.
  void done(NodeId client, uint64_t number, const std::vector<TransactionPart>& parts) {
    tell(client, number, OpPhase::invoke, parts);
    tell(client, number, OpPhase::ok, parts);
  }
  const std::vector<Violation>& violations() {
    property.finish(report);
    return report.violations();
  }
};

TEST(StrictSerializableProperty, TransactionsInSomeOrderKeepIt) {
  Story s;
  s.done(c1, 1, {write(1, 10), write(2, 20)});
  s.tell(c1, 2, OpPhase::invoke, {write(1, 11), write(2, 21)});
  s.done(c2, 1, {read(1, 11), read(2, 21)});  // it has happened, though its client does not know
  s.tell(c1, 2, OpPhase::ok, {write(1, 11), write(2, 21)});
  EXPECT_TRUE(s.violations().empty());
  EXPECT_EQ(s.report.undecided(), "");
}

TEST(StrictSerializableProperty, HalfOfATransactionBreaksIt) {
  Story s;
  s.done(c1, 1, {write(1, 10), write(2, 20)});
  s.tell(c1, 2, OpPhase::invoke, {write(1, 11), write(2, 21)});
  s.done(c2, 1, {read(1, 11), read(2, 20)});
  s.tell(c1, 2, OpPhase::ok, {write(1, 11), write(2, 21)});
  ASSERT_EQ(s.violations().size(), 1u);
  EXPECT_EQ(s.report.violations()[0].property, "strict_serializable");
}

// Serializable all the same: the reader might have come first.
TEST(StrictSerializableProperty, AReadOfWhatWasReplacedBeforeItBeganBreaksIt) {
  Story s;
  s.done(c1, 1, {write(1, 10)});
  s.done(c1, 2, {read(1, 10), write(1, 11)});
  s.done(c2, 1, {read(1, 10)});
  ASSERT_EQ(s.violations().size(), 1u);
  EXPECT_EQ(s.report.violations()[0].event, 5u);
}

TEST(StrictSerializableProperty, WhatHasFailedMustNotBeSeenWhatIsIndeterminateMay) {
  for (const OpPhase phase : {OpPhase::failed, OpPhase::indeterminate}) {
    Story s;
    s.tell(c1, 1, OpPhase::invoke, {write(1, 10)});
    s.tell(c1, 1, phase, {write(1, 10)});
    s.done(c2, 1, {read(1, 10)});
    EXPECT_EQ(s.violations().empty(), phase == OpPhase::indeterminate);
  }
}

TEST(StrictSerializableProperty, DecidesAShortHistoryWithARepeatedValue) {
  for (const int64_t seen : {0, 10, 11, 12}) {
    Story s;
    s.tell(c2, 1, OpPhase::invoke, {write(1, 12)});
    s.done(c1, 1, {write(1, 10)});
    s.done(c1, 2, {write(1, 11)});
    s.done(c1, 3, {write(1, 10)});
    s.done(c1, 4, {read(1, seen)});
    EXPECT_EQ(s.violations().empty(), seen == 10 || seen == 12) << seen;
    EXPECT_EQ(s.report.undecided(), "");
  }
}

TEST(StrictSerializableProperty, OperationsOnOneKeyAreTransactionsToo) {
  Story s;
  s.done(c1, 1, {write(1, 10)});
  OpEvent get;
  get.function = Function::get;
  get.number = 1;
  get.key = 1;
  for (const OpPhase phase : {OpPhase::invoke, OpPhase::ok}) {
    get.phase = phase;  // it finds nothing
    s.property.on_operation({get, c2, Time{}, s.event++}, s.report);
  }
  EXPECT_EQ(s.violations().size(), 1u);
}

TEST(StrictSerializableProperty, WhereClientsUseNoTransactionsItHearsNothing) {
  EXPECT_TRUE(OfRun(true).wants_operations());
  EXPECT_FALSE(OfRun(false).wants_operations());
}

}  // namespace
}  // namespace ordain::check::isolation
