#include "sim/check/lin/online.h"

#include <gtest/gtest.h>

#include "protocols/kv/linearizable.h"

namespace ordain::check::lin {
namespace {

// Two writes at the same time, of which one returns: nothing, either, and the other before it are
// four configurations to look at, and each calls the specification for what is left.
OnlineChecker one_of_two_writes_returns(uint64_t steps) {
  OnlineOptions options;
  options.steps_at_first = steps;
  options.steps_each = 0;
  OnlineChecker checker(options);
  checker.invoke(1, 1, "write", Value(), Value(10));
  checker.invoke(2, 2, "write", Value(), Value(20));
  checker.complete(1, Value(10));
  return checker;
}

struct LockCheckedAtEnd : PropertyOf<LockCheckedAtEnd, RunProperty> {
  LockCheckedAtEnd()
      : PropertyOf(
            OnlineOptions{.model = Model::FencedLock, .steps_at_first = 0, .steps_each = 0}) {}
  Said said_by(const OpRecord& record) const override {
    const OpEvent& op = record.op;
    return {op.phase, "acquire", Value(0), op.phase == OpPhase::ok ? Value(op.value) : Value()};
  }
};

struct CheckedRegister : PropertyOf<CheckedRegister, RunProperty> {
  using PropertyOf::PropertyOf;
  Said said_by(const OpRecord& record) const override {
    return {record.op.phase, std::string(enum_name(record.op.function)), {}, record.op.value};
  }
};

// No write is acknowledged, so there is no short proof.
TEST(RunProperty, NamesTheWritesAndReadsThatContradictAStaleRead) {
  for (const OnlineOptions& options : {OnlineOptions{}, {.steps_at_first = 0, .steps_each = 0}}) {
    CheckedRegister property(options);
    ordain::Report report;
    OpRecord record;
    record.client = NodeId(0);
    const auto perform = [&](Function function, int64_t value, OpPhase end) {
      ++record.op.number;
      record.op.function = function;
      record.op.value = value;
      for (const OpPhase phase : {OpPhase::invoke, end}) {
        record.op.phase = phase;
        ++record.event;
        property.on_operation(record, report);
      }
    };
    for (const int64_t value : {1, 2, 3}) {
      perform(Function::write, value, OpPhase::indeterminate);
      perform(Function::read, value, OpPhase::ok);
    }
    perform(Function::read, 2, OpPhase::ok);
    property.finish(report);
    ASSERT_EQ(report.violations().size(), 1U);
    EXPECT_EQ(report.violations()[0].witnesses, (std::vector<uint64_t>{5, 8, 9, 12, 14}));
  }
}

TEST(FinalSearch, DescribesALockInWords) {
  LockCheckedAtEnd property;
  ordain::Report report;
  for (const uint32_t token : {1U, 2U}) {
    for (const OpPhase phase : {OpPhase::invoke, OpPhase::ok}) {
      OpRecord record;
      record.client = NodeId(token);
      record.op.phase = phase;
      record.op.number = 1;
      record.op.value = token;
      property.on_operation(record, report);
    }
  }
  ASSERT_TRUE(report.violations().empty());
  property.finish(report);
  ASSERT_EQ(report.violations().size(), 1U);
  EXPECT_TRUE(report.violations()[0].reason.ends_with("but the lock was held with token 1"))
      << report.violations()[0].reason;
}

TEST(OnlineLinearizability, GivesUpWhenItHasTakenItsSteps) {
  EXPECT_TRUE(one_of_two_writes_returns(3).gave_up());
  EXPECT_TRUE(one_of_two_writes_returns(3).ok());  // it does not know of a violation
  EXPECT_FALSE(one_of_two_writes_returns(20).gave_up());
  EXPECT_EQ(one_of_two_writes_returns(20).configurations(), 2u);
}

// Clients that try once and do not know what came of it, one register.
struct Impatient {
  kv::Linearizable property;
  Groups nodes = Groups(1);
  ordain::Report report;  // there is a lin::Report, too
  uint64_t event = 0;

  Impatient() { report.speak_for(nodes, 0); }
  void tell(uint32_t client, uint64_t number, OpPhase phase, Function function, int64_t value) {
    OpRecord record;
    record.client = NodeId(client);
    record.event = ++event;
    record.op.number = number;
    record.op.function = function;
    record.op.phase = phase;
    record.op.value = value;
    record.op.has_value = true;
    property.on_operation(record, report);
  }
  // So many writes at once whose outcome nobody knows, and one that is known.
  void write_in_doubt(uint32_t writes) {
    for (uint32_t i = 1; i <= writes; ++i) {
      tell(i, 1, OpPhase::invoke, Function::write, 100 + i);
      tell(i, 1, OpPhase::indeterminate, Function::write, 100 + i);
    }
    tell(1, 2, OpPhase::invoke, Function::write, 100);
    tell(1, 2, OpPhase::ok, Function::write, 100);
  }
  void read(int64_t value, uint64_t number) {
    tell(2, number, OpPhase::invoke, Function::read, 0);
    tell(2, number, OpPhase::ok, Function::read, value);
  }
};

TEST(OnlineLinearizability, WhatIsTooDearWhileTheRunGoesOnIsJudgedAtItsEnd) {
  Impatient clients;
  clients.write_in_doubt(300);
  for (uint64_t i = 0; i < 100; ++i) clients.read(101 + static_cast<int64_t>(i), 2 + i);
  EXPECT_NE(clients.report.undecided().find("linearizable"), std::string::npos);
  clients.property.finish(clients.report);
  EXPECT_EQ(clients.report.undecided(), "");
  EXPECT_TRUE(clients.report.violations().empty());
}

// The end of the run gives the verdict that the online checker would have given: the same place,
// the same fingerprint.
TEST(OnlineLinearizability, AViolationThatIsFoundAtTheEndStandsWhereItHappened) {
  Impatient few, many;
  few.write_in_doubt(1);
  few.read(7, 2);
  ASSERT_EQ(few.report.violations().size(), 1u);
  many.write_in_doubt(300);
  for (uint64_t i = 0; i < 100; ++i) many.read(101 + static_cast<int64_t>(i), 2 + i);
  many.read(7, 200);
  const uint64_t at = many.event;
  many.read(100, 201);
  EXPECT_TRUE(many.report.violations().empty());
  many.property.finish(many.report);
  ASSERT_EQ(many.report.violations().size(), 1u);
  const Violation& found = many.report.violations()[0];
  EXPECT_EQ(found.event, at);
  EXPECT_EQ(found.node, NodeId(2));
  EXPECT_EQ(found.fingerprint, few.report.violations()[0].fingerprint);
  EXPECT_EQ(found.reason, "c2 read k0 = 7, which no client had written");
}

TEST(OnlineLinearizability, AStaleReadIsExplainedByTheWriteThatPrecedesIt) {
  Impatient clients;
  for (const int64_t value : {53, 98}) {
    clients.tell(1, static_cast<uint64_t>(value), OpPhase::invoke, Function::write, value);
    clients.tell(1, static_cast<uint64_t>(value), OpPhase::ok, Function::write, value);
  }
  clients.read(53, 1);
  ASSERT_EQ(clients.report.violations().size(), 1u);
  EXPECT_EQ(clients.report.violations()[0].reason,
            "c2 read k0 = 53 after the write of 98 had completed");
}

TEST(OnlineLinearizability, TheFingerprintTellsTheFunctionsApart) {
  Impatient reads, swaps;
  reads.read(7, 1);
  swaps.tell(2, 1, OpPhase::invoke, Function::cas, 7);
  swaps.tell(2, 1, OpPhase::ok, Function::cas, 7);
  ASSERT_EQ(reads.report.violations().size(), 1u);
  ASSERT_EQ(swaps.report.violations().size(), 1u);
  EXPECT_NE(reads.report.violations()[0].fingerprint, swaps.report.violations()[0].fingerprint);
}

}  // namespace
}  // namespace ordain::check::lin
