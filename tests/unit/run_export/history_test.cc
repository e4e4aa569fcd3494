#include "sim/run/export/history.h"

#include <gtest/gtest.h>

#include <map>
#include <nlohmann/json.hpp>
#include <set>

#include "sim/run/export/event_text.h"
#include "tests/unit/run_export/sample_run.h"

namespace ordain::test {
namespace {

using nlohmann::json;

constexpr NodeId kFirst{3}, kSecond{4};
const Groups kNodes(3);

OpRecord record(NodeId client, OpPhase phase, Function function, int64_t value = 0,
                bool has_value = false) {
  OpRecord out;
  out.op.phase = phase;
  out.op.function = function;
  out.op.key = 9;
  out.op.value = value;
  if (function == Function::cas) out.op.new_value = value + 1;
  out.op.has_value = has_value;
  out.client = client;
  out.time = Time{1000};
  return out;
}

std::vector<OpRecord> sample() {
  return {record(kSecond, OpPhase::invoke, Function::write, 5),
          record(kFirst, OpPhase::invoke, Function::read),
          record(kSecond, OpPhase::indeterminate, Function::write, 5),
          record(kFirst, OpPhase::ok, Function::read),
          record(kSecond, OpPhase::invoke, Function::cas, 5),
          record(kFirst, OpPhase::invoke, Function::read),
          record(kSecond, OpPhase::failed, Function::cas, 5),
          record(kFirst, OpPhase::ok, Function::read, 5, true),
          record(kSecond, OpPhase::invoke, Function::write, 6)};
}

std::vector<std::string> edn(const std::vector<OpRecord>& history) {
  std::string text;
  TextSink sink(text);
  export_history(HistoryFormat::edn, history, kNodes, {}, sink);
  return lines_of(text);
}

std::vector<json> ndjson(const std::vector<OpRecord>& history) {
  std::string text;
  TextSink sink(text);
  export_history(HistoryFormat::ndjson, history, kNodes, {}, sink);
  std::vector<json> out;
  for (const std::string& line : lines_of(text)) out.push_back(json::parse(line));
  return out;
}

TEST(HistoryExport, WritesJepsensMapsOneALine) {
  const std::vector<std::string> lines = edn(sample());
  ASSERT_EQ(lines.size(), 9u);
  EXPECT_EQ(lines[0],
            "{:index 0, :time 1000, :type :invoke, :process 1, :client \"c2\", :f :write, :key 9,"
            " :value 5}");
  EXPECT_EQ(lines[1],
            "{:index 1, :time 1000, :type :invoke, :process 0, :client \"c1\", :f :read, :key 9,"
            " :value nil}");
  EXPECT_EQ(lines[6],
            "{:index 6, :time 1000, :type :fail, :process 3, :f :cas, :key 9, :value [5 6],"
            " :exact true}");
  EXPECT_EQ(lines[7], "{:index 7, :time 1000, :type :ok, :process 0, :f :read, :key 9, :value 5}");
}

TEST(HistoryExport, AReadThatObservedNilSaysSo) {
  EXPECT_EQ(edn(sample())[3],
            "{:index 3, :time 1000, :type :ok, :process 0, :f :read, :key 9, :value nil, :exact "
            "true}");
  EXPECT_EQ(ndjson(sample())[3]["exact"], true);
  EXPECT_FALSE(ndjson(sample())[1].contains("exact"));
}

TEST(HistoryExport, AClientWithSeveralOperationsOpenIsSeveralProcesses) {
  std::vector<OpRecord> history = {record(kFirst, OpPhase::invoke, Function::write, 1),
                                   record(kFirst, OpPhase::invoke, Function::write, 2),
                                   record(kSecond, OpPhase::invoke, Function::write, 3),
                                   record(kFirst, OpPhase::ok, Function::write, 1),
                                   record(kFirst, OpPhase::invoke, Function::write, 4)};
  const std::vector<uint64_t> numbers = {1, 2, 1, 1, 3};
  for (size_t i = 0; i < history.size(); ++i) history[i].op.number = numbers[i];
  std::vector<uint64_t> processes;
  for (const json& line : ndjson(history)) processes.push_back(line["process"]);
  EXPECT_EQ(processes, (std::vector<uint64_t>{0, 2, 1, 0, 0}));
}

TEST(HistoryExport, LocksCarryTheirTokensAndLeases) {
  OpRecord write = record(kFirst, OpPhase::ok, Function::write, 7);
  write.op.new_value = 3;
  const std::vector<OpRecord> history = {
      record(kFirst, OpPhase::invoke, Function::acquire, 2'000'000'000),
      record(kFirst, OpPhase::ok, Function::acquire, 3, true),
      record(kFirst, OpPhase::invoke, Function::write, 7), write,
      record(kFirst, OpPhase::invoke, Function::release, 3)};
  const std::vector<json> lines = ndjson(history);
  EXPECT_EQ(lines[0]["value"], 2'000'000'000);
  EXPECT_EQ(lines[1]["value"], 3);
  EXPECT_EQ(lines[3]["value"], json::array({7, 3}));
  EXPECT_EQ(lines[4]["value"], 3);
}

TEST(HistoryExport, WithATransactionEveryOperationIsOne) {
  Transaction parts;
  parts.add({PartKind::compare, true, 1, 10});
  parts.add({PartKind::read, true, 2, 20});
  parts.add({PartKind::write, true, 1, 11});
  OpRecord asked = record(kFirst, OpPhase::invoke, Function::txn);
  asked.op.body = Payload::make(parts);
  OpRecord done = asked;
  done.op.phase = OpPhase::ok;
  const std::vector<std::string> lines =
      edn({asked, done, record(kSecond, OpPhase::invoke, Function::get),
           record(kSecond, OpPhase::ok, Function::get, 5, true)});
  EXPECT_EQ(lines[0],
            "{:index 0, :time 1000, :type :invoke, :process 0, :client \"c1\", :f :txn,"
            " :value [[:r 1 nil] [:r 2 nil] [:w 1 11]]}");
  EXPECT_EQ(
      lines[1],
      "{:index 1, :time 1000, :type :ok, :process 0, :f :txn, :value [[:r 1 10] [:r 2 20] [:w "
      "1 11]]}");
  EXPECT_EQ(lines[3], "{:index 3, :time 1000, :type :ok, :process 1, :f :txn, :value [[:r 9 5]]}");
}

struct Book {
  uint64_t seats = 0;
  bool window = false;
  BOOST_DESCRIBE_CLASS(Book, (), (seats, window), (), ())
};
struct Booked {
  std::vector<uint64_t> rows;
  BOOST_DESCRIBE_CLASS(Booked, (), (rows), (), ())
};

TEST(HistoryExport, AnOperationOfOnesOwnSaysWhatItCarries) {
  OpRecord asked = record(kFirst, OpPhase::invoke, Function::call), done = asked;
  asked.op = own_operation(OpPhase::invoke, 1, Book{2, true});
  done.op = own_operation(OpPhase::ok, 1, Booked{{11, 12}});
  EXPECT_EQ(edn({asked, done})[1],
            "{:index 1, :time 1000, :type :ok, :process 0, :f :call,"
            " :value [:Booked {\"rows\" [11 12]}]}");
  const OpRecord beside = record(kSecond, OpPhase::invoke, Function::txn);
  EXPECT_EQ(ndjson({asked, beside})[0]["value"],
            json::parse(R"(["Book", {"seats": 2, "window": true}])"));
  EXPECT_EQ(operation_text(asked.op), "call Book: seats=2 window=true");
}

TEST(HistoryExport, JsonSaysTheSame) {
  const std::vector<json> lines = ndjson(sample());
  ASSERT_EQ(lines.size(), 9u);
  EXPECT_EQ(lines[4], json::parse(R"({"index":4,"time":1000,"type":"invoke","process":3,
                                      "client":"c2","f":"cas","key":9,"value":[5,6]})"));
  EXPECT_EQ(lines[2]["type"], "info");
}

// One open operation a process; none after an indeterminate outcome; no id used by two clients.
TEST(HistoryExport, ProcessesAreThoseOfJepsen) {
  std::vector<OpRecord> history;
  for (int round = 0; round < 50; ++round) {
    for (const NodeId client : {kFirst, kSecond, NodeId(7)}) {
      history.push_back(record(client, OpPhase::invoke, Function::write, round));
    }
    for (const NodeId client : {kSecond, kFirst, NodeId(7)}) {
      const bool lost = (round + client.value) % 3 == 0;
      history.push_back(
          record(client, lost ? OpPhase::indeterminate : OpPhase::ok, Function::write, round));
    }
  }
  std::set<uint64_t> open, dead;
  std::map<uint64_t, NodeId> owner;
  const std::vector<json> lines = ndjson(history);
  for (size_t i = 0; i < lines.size(); ++i) {
    const uint64_t process = lines[i]["process"];
    EXPECT_EQ(lines[i]["index"], i);
    EXPECT_FALSE(dead.count(process));
    EXPECT_EQ(owner.emplace(process, history[i].client).first->second, history[i].client);
    if (lines[i]["type"] == "invoke") {
      EXPECT_TRUE(open.insert(process).second);
    } else {
      EXPECT_EQ(open.erase(process), 1u);
      if (lines[i]["type"] == "info") dead.insert(process);
    }
  }
  EXPECT_EQ(dead.size(), 49u);
}

TEST(HistoryExport, OperationsStillOpenStayOpen) {
  const std::vector<json> lines = ndjson(sample());
  EXPECT_EQ(lines.back()["type"], "invoke");
}

const Groups kTwoGroups({{"a", 0, 3, 2, 5}, {"b", 5, 3, 2, 5}});

json exported(const std::vector<OpRecord>& history, const HistoryOptions& options,
              const Groups& nodes = kNodes) {
  std::string text;
  TextSink sink(text);
  export_history(HistoryFormat::json, history, nodes, options, sink);
  return json::parse(text);
}

// Returns these fields of each event, with "-" for one that is absent.
json columns(const json& events, const std::vector<std::string>& fields) {
  json rows = json::array();
  for (const json& event : events) {
    json& row = rows.emplace_back(json::array());
    for (const std::string& field : fields) row.push_back(event.value(field, json("-")));
  }
  return rows;
}

OpRecord at(uint16_t group, uint64_t key, OpRecord out) {
  out.group = group;
  out.op.key = key;
  return out;
}

OpRecord transaction(NodeId client, OpPhase phase, const std::vector<TransactionPart>& parts) {
  Transaction body;
  for (const TransactionPart& part : parts) body.add(part);
  OpRecord out = record(client, phase, Function::txn);
  out.op.body = Payload::make(body);
  return out;
}

HistoryOptions for_jepsen(const HistoryStore& store = {}) {
  return {HistoryDialect::jepsen, {store}};
}

TEST(HistoryExport, AJsonFileIsOneArrayOfTheSameEvents) {
  EXPECT_EQ(exported(sample(), {}), json(ndjson(sample())));
  EXPECT_EQ(exported({}, {}), json::array());
  EXPECT_EQ(exported({}, for_jepsen()), json::array());
}

TEST(HistoryExport, EachObjectOfEachGroupStatesItsInitialValueOnce) {
  const OpRecord get = record(kFirst, OpPhase::invoke, Function::get);
  HistoryOptions options;
  options.stores = {{.initial = check::Value()}, {.initial = check::Value(7)}};
  const json events =
      exported({at(0, 1, get), at(1, 1, get), at(1, 1, get), at(1, 2, get)}, options, kTwoGroups);
  EXPECT_EQ(columns(events, {"group", "key", "initial"}),
            json::parse(R"([["a", 1, null], ["b", 1, 7], ["b", 1, "-"], ["b", 2, 7]])"));
  EXPECT_FALSE(exported({at(1, 1, get)}, options, kTwoGroups)[0].contains("group"));
}

TEST(HistoryExport, ABankWithoutTransfersIsABankAndLeavesOtherGroupsAlone) {
  const OpRecord audit = transaction(
      kFirst, OpPhase::invoke, {{PartKind::read, false, 0, 0}, {PartKind::read, false, 1, 0}});
  HistoryOptions options;
  options.stores = {{.initial = {}, .bank = true}, {}};
  const json events = exported({audit, at(1, 4, record(kFirst, OpPhase::invoke, Function::get))},
                               options, kTwoGroups);
  EXPECT_EQ(columns(events, {"f", "key", "initial"}),
            json::parse(R"([["read", "-", {"0": 100, "1": 100}], ["get", 4, "-"]])"));
}

TEST(HistoryExport, ARefusedReleaseIsAnObservationOnlyWithoutLeases) {
  HistoryOptions options;
  options.stores = {{.initial = {}, .fenced_locks = true}};
  const auto refusal = [&](int64_t lease) {
    return exported({record(kFirst, OpPhase::invoke, Function::acquire, lease),
                     record(kSecond, OpPhase::invoke, Function::release, 1),
                     record(kSecond, OpPhase::failed, Function::release, 1)},
                    options)[2];
  };
  EXPECT_TRUE(refusal(0).contains("exact"));
  EXPECT_FALSE(refusal(1000).contains("exact"));
}

TEST(JepsenExport, KeysGoIntoTheValuesAndOpenOperationsEndWithInfo) {
  const json events = exported({at(0, 1, record(kFirst, OpPhase::invoke, Function::put, 5)),
                                at(0, 1, record(kFirst, OpPhase::indeterminate, Function::put, 5)),
                                at(1, 1, record(kFirst, OpPhase::invoke, Function::get)),
                                at(1, 1, record(kFirst, OpPhase::ok, Function::get, 4, true)),
                                at(0, 2, record(kFirst, OpPhase::invoke, Function::cas, 5))},
                               for_jepsen(), kTwoGroups);
  EXPECT_EQ(columns(events, {"index", "type", "process", "f", "value", "key", "group"}),
            json::parse(R"([[0, "invoke", 0, "write", ["a/1", 5], "-", "-"],
                            [1, "info", 0, "write", ["a/1", 5], "-", "-"],
                            [2, "invoke", 1, "read", ["b/1", null], "-", "-"],
                            [3, "ok", 1, "read", ["b/1", 4], "-", "-"],
                            [4, "invoke", 2, "cas", ["a/2", [5, 6]], "-", "-"],
                            [5, "info", 2, "cas", ["a/2", [5, 6]], "-", "-"]])"));
}

TEST(JepsenExport, OneRegisterHasPlainValuesAndItsInitialValueIsAFirstWrite) {
  const json events = exported({record(kFirst, OpPhase::invoke, Function::cas, 0),
                                record(kFirst, OpPhase::ok, Function::cas, 0)},
                               for_jepsen({.initial = check::Value(0)}));
  EXPECT_EQ(columns(events, {"type", "f", "value", "initial"}),
            json::parse(R"([["invoke", "write", 0, "-"], ["ok", "write", 0, "-"],
                            ["invoke", "cas", [0, 1], "-"], ["ok", "cas", [0, 1], "-"]])"));
}

TEST(JepsenExport, TransactionsAreMicroOperationsOnTheKeysOfTheirGroup) {
  const std::vector<TransactionPart> parts = {{PartKind::read, true, 2, 20},
                                              {PartKind::write, true, 1, 11}};
  const json events = exported(
      {transaction(kFirst, OpPhase::invoke, parts), transaction(kFirst, OpPhase::ok, parts),
       at(1, 1, record(kFirst, OpPhase::invoke, Function::put, 5))},
      for_jepsen(), kTwoGroups);
  EXPECT_EQ(events[1]["value"], json::parse(R"([["r", "a/2", 20], ["w", "a/1", 11]])"));
  EXPECT_EQ(events[2]["value"], json::parse(R"([["w", "b/1", 5]])"));
}

TEST(JepsenExport, ALockWithoutLeasesIsAMutexAndAnEmptyDequeueFails) {
  const json mutex = exported({record(kFirst, OpPhase::invoke, Function::acquire),
                               record(kSecond, OpPhase::invoke, Function::read),
                               record(kFirst, OpPhase::ok, Function::acquire, 3, true)},
                              for_jepsen());
  EXPECT_EQ(columns(mutex, {"index", "type", "f", "value"}),
            json::parse(R"([[0, "invoke", "acquire", null], [1, "ok", "acquire", null]])"));
  const json queue = exported({record(kFirst, OpPhase::invoke, Function::dequeue),
                               record(kFirst, OpPhase::ok, Function::dequeue)},
                              for_jepsen());
  EXPECT_EQ(columns(queue, {"type", "exact"}), json::parse(R"([["invoke", "-"], ["fail", "-"]])"));
}

}  // namespace
}  // namespace ordain::test
