// The bank: transfers and audits as its clients draw them, what the replicated machine makes of
// them, and the property that no money is made or lost.
#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "protocols/kv/bank.h"
#include "protocols/kv/client.h"
#include "protocols/kv/linearizable.h"
#include "protocols/kv/state_machine.h"
#include "sim/check/recorded.h"
#include "sim/run/run.h"
#include "tests/support/node_harness.h"
#include "tests/support/scenarios.h"

namespace ordain::kv {
namespace {

constexpr NodeId kClient{3};
constexpr uint32_t kAccounts = 4;

ClientConfig bank(Ratio audits = {1, 2}) {
  ClientConfig out;
  out.servers = 3;
  out.clients = 1;
  out.operations = 200;
  out.service = Service::accounts;
  out.keys = kAccounts;
  out.reads = audits;
  out.think_low = out.think_high = {};
  return out;
}

struct Bank {
  StateMachine machine;
  uint64_t sequence = 0;

  Result ask(const std::vector<TransactionPart>& parts) {
    Transaction transaction;
    for (const TransactionPart& part : parts) transaction.add(part);
    Command command;
    command.function = Function::txn;
    command.client = kClient;
    command.sequence = ++sequence;
    command.body = Payload::make(transaction);
    return machine.apply(command).result;
  }
  Result transfer(uint64_t from, uint64_t to, int64_t amount) {
    return ask({{PartKind::add, true, from, -amount}, {PartKind::add, true, to, amount}});
  }
};

TEST(KvBank, AnAccountThatNobodyHasTouchedHoldsItsOpeningBalance) {
  Bank bank;
  EXPECT_EQ(bank.transfer(1, 2, 30).status, Status::ok);
  EXPECT_EQ(bank.machine.values.at(1), kOpening - 30);
  EXPECT_EQ(bank.machine.values.at(2), kOpening + 30);
}

TEST(KvBank, ATransferOfMoreThanThereIsIsRefusedAsAWhole) {
  Bank bank;
  EXPECT_EQ(bank.transfer(1, 2, kOpening).status, Status::ok);  // to the last coin
  const Values before = bank.machine.values;
  EXPECT_EQ(bank.transfer(1, 3, 1).status, Status::mismatch);
  EXPECT_EQ(bank.machine.values, before);
}

TEST(KvBank, ClientsMoveMoneyBetweenTwoAccountsOrReadThemAll) {
  NodeHarness<Client> client(bank(), kClient, 3);
  client.start();
  uint64_t audits = 0, transfers = 0;
  for (uint64_t i = 1; i < 100; ++i) {
    const Command command = client.sent<Request>().at(0).second.command;
    const auto& parts = command.body.as<Transaction>();
    if (check::is_transfer(client.operations().back())) {
      ++transfers;
      ASSERT_EQ(parts.size(), 2u);
      EXPECT_NE(parts.begin()[0].key, parts.begin()[1].key);
      EXPECT_LT(parts.begin()[0].value, 0);
      EXPECT_EQ(parts.begin()[0].value + parts.begin()[1].value, 0);
    } else {
      ++audits;
      EXPECT_EQ(parts.size(), kAccounts);
    }
    client.deliver(Reply{i, {Status::ok, false, 0, Payload::make(parts)}, {}}, NodeId(0));
  }
  EXPECT_GT(audits, 20u);
  EXPECT_GT(transfers, 20u);
}

// An audit that has found these balances; -1: the account was never touched.
OpRecord audit(const std::vector<int64_t>& balances) {
  Transaction parts;
  for (uint64_t key = 0; key < balances.size(); ++key)
    parts.add({PartKind::read, balances[key] >= 0, key, std::max(balances[key], int64_t{0})});
  OpEvent op;
  op.phase = OpPhase::ok;
  op.function = Function::txn;
  op.body = Payload::make(parts);
  return {op, kClient, Time{}, 0};
}

std::string judged(const OpRecord& record) {
  MoneyConserved property(bank());
  Report report;
  property.on_operation(record, report);
  return report.violations().empty() ? "" : report.violations()[0].reason;
}

TEST(KvMoneyConserved, AnAuditThatFindsLessOrMoreBreaksIt) {
  EXPECT_EQ(judged(audit({70, 100, -1, 100})),
            "an audit found a total of 370 in 4 accounts, but the initial total was 400");
  EXPECT_EQ(judged(audit({130, 100, -1, 100})),
            "an audit found a total of 430 in 4 accounts, but the initial total was 400");
}

TEST(KvMoneyConserved, OneThatFindsItElsewhereDoesNotNorOneThatWasNotAnswered) {
  EXPECT_EQ(judged(audit({70, 130, -1, 100})), "");
  OpRecord open = audit({0, 0, 0, 0});
  open.op.phase = OpPhase::indeterminate;
  EXPECT_EQ(judged(open), "");
}

struct Executed {
  NodeId client;
  uint64_t sequence = 0;
  BOOST_DESCRIBE_CLASS(Executed, (), (client, sequence), (), ())
};

// Transfer 1 succeeds. Audit 2 follows it, while enough others are open to exhaust the online
// check.
bool accepts(const std::vector<int64_t>& balances, const std::vector<uint64_t>& order) {
  Linearizable property(bank(), &kFactType<Executed>);
  Report report;
  const auto record = [&](OpRecord op, uint64_t number, OpPhase phase) {
    op.op.number = number;
    op.op.phase = phase;
    property.on_operation(op, report);
  };
  const auto transfer = [](uint64_t from, uint64_t amount) {
    Transaction parts;
    parts.add({PartKind::add, true, from, -static_cast<int64_t>(amount)});
    parts.add({PartKind::add, true, from + 1, static_cast<int64_t>(amount)});
    OpRecord out = audit({});
    out.op.body = Payload::make(parts);
    return out;
  };
  for (uint64_t number = 3; number < 15; ++number)
    record(transfer(2, number), number, OpPhase::invoke);
  for (const OpPhase phase : {OpPhase::invoke, OpPhase::ok}) record(transfer(0, 30), 1, phase);
  for (const OpPhase phase : {OpPhase::invoke, OpPhase::ok}) record(audit(balances), 2, phase);
  EXPECT_NE(report.undecided(), "");
  for (const uint64_t number : order)
    property.on_fact({Fact::of(Executed{kClient, number}), NodeId(0), {}, 0}, report);
  property.finish(report);
  return report.violations().empty() && report.undecided().empty();
}

TEST(KvBank, AWrongOrderOfExecutionsChangesNoVerdict) {
  EXPECT_TRUE(accepts({70, 130, 95, 105}, {2, 1}));
  for (const std::vector<uint64_t>& order : {std::vector<uint64_t>{1, 2}, {2, 1}, {2}}) {
    EXPECT_FALSE(accepts({100, 100, 100, 100}, order));
  }
}

// One word away from a scenario of Raft's.
TEST(KvBank, RunsOverAReplicatedLog) {
  for (const char* protocol : {"raft", "multi_paxos"}) {
    const Scenario scenario =
        test::load(test::scenario_path("raft/leader_crash"),
                   {"/clients/workload=bank", std::string("/protocol=") + protocol});
    const RunResult result = run(make_run_spec(scenario, builtin_registry()), 1);
    EXPECT_EQ(result.verdict, Verdict::pass) << protocol;
    EXPECT_GT(result.operations.ok, 50u) << protocol;
  }
}

}  // namespace
}  // namespace ordain::kv
