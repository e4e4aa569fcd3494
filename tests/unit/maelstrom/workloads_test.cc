// Runs every workload against in-process servers. Servers that share one store are correct, and
// servers with a store each are not.
#include <gtest/gtest.h>

#include <functional>

#include "protocols/maelstrom/config.h"
#include "protocols/maelstrom/datum.h"
#include "protocols/maelstrom/registration.h"
#include "protocols/maelstrom/statistics.h"
#include "protocols/maelstrom/topology.h"
#include "sim/check/named_call.h"
#include "sim/core/program.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/prepared_run.h"

namespace ordain::maelstrom {
namespace {

Value json(const std::string& text) { return read_json(text, "the test"); }

Value error_reply(int64_t code) { return typed_body("error").with("code", Value::number(code)); }

// A sequential implementation of all workloads.
class Store {
 public:
  explicit Store(std::string workload) : workload_(std::move(workload)) {}

  Value answer(const Value& body) {
    const std::string& type = member(body, "type").text;
    Value out = typed_body(type + "_ok");
    if (type == "init" || type == "topology" || type == "commit_offsets") return out;
    if (workload_ == "lin-kv") return answer_register(body, type, std::move(out));
    if (type == "echo") out.set("echo", member(body, "echo"));
    if (type == "generate") out.set("id", Value::number(sum_++));
    if (type == "broadcast") elements_.items.push_back(member(body, "message"));
    if (type == "add") elements_.items.push_back(member(body, "element"));
    if (type == "add") sum_ += integer_of(member(body, "delta")).value_or(0);
    if (type == "read") {
      out.set(workload_ == "broadcast" ? "messages" : "value",
              workload_.ends_with("counter") ? Value::number(sum_) : elements_);
    }
    if (type == "txn") out.set("txn", run_transaction(member(body, "txn")));
    if (type == "list_committed_offsets") out.set("offsets", Value::object());
    if (type == "poll") out.set("msgs", poll(member(body, "offsets")));
    if (type == "send") {
      std::vector<Value>& log = values_[member(body, "key").text].items;
      out.set("offset", Value::number(static_cast<int64_t>(log.size())));
      log.push_back(Value::array({member(out, "offset"), member(body, "msg")}));
    }
    return out;
  }

 private:
  Value answer_register(const Value& body, const std::string& type, Value out) {
    Value& value = values_[member(body, "key").text];
    if (type != "write" && value.is(Value::Kind::null)) return error_reply(20);
    if (type == "cas" && value.text != member(body, "from").text) return error_reply(22);
    if (type == "read") return std::move(out).with("value", value);
    value = member(body, type == "cas" ? "to" : "value");
    return out;
  }

  Value run_transaction(Value parts) {
    for (Value& part : parts.items) {
      Value& value = values_[part.items[1].text];
      if (part.items[0].text == "r") part.items[2] = value;
      if (part.items[0].text == "w") value = part.items[2];
      if (part.items[0].text != "append") continue;
      value.kind = Value::Kind::array;
      value.items.push_back(part.items[2]);
    }
    return parts;
  }

  // Returns at most two messages of each log.
  Value poll(const Value& offsets) {
    Value out = Value::object();
    for (size_t i = 0; i < offsets.keys.size(); ++i) {
      const std::vector<Value>& log = values_[offsets.keys[i].name].items;
      std::vector<Value>& found = out.set(offsets.keys[i].name, Value::array()).items;
      for (size_t at = std::stoul(offsets.items[i].text); at < log.size() && found.size() < 2;
           ++at) {
        found.push_back(log[at]);
      }
    }
    return out;
  }

  std::string workload_;
  int64_t sum_ = 0;
  Value elements_ = Value::array();
  std::map<std::string, Value> values_;
};

// Changes a reply to a client. A reply that it sets to null is not sent.
using Tamper = std::function<void(const Message& request, Value& reply)>;

class StoreProgram final : public Program {
 public:
  StoreProgram(std::shared_ptr<Store> store, Tamper tamper)
      : store_(std::move(store)), tamper_(std::move(tamper)) {}

  ProgramOutput step(const ProgramInput& input) override {
    const Message request = Message::parse(input.text);
    Value reply =
        store_->answer(request.body()).with("in_reply_to", member(request.body(), "msg_id"));
    if (tamper_ && request.src() != "c0") tamper_(request, reply);
    if (reply.is(Value::Kind::null)) return {};
    return {{{Message(request.dest(), request.src(), std::move(reply)).line() + '\n'}}};
  }
  std::unique_ptr<Program> copy() override { return std::make_unique<StoreProgram>(*this); }

 private:
  std::shared_ptr<Store> store_;
  Tamper tamper_;
};

struct Cluster {
  std::string workload;
  bool shared = true;
  Tamper tamper{};
  std::vector<std::string> settings{};
};

class StoreLauncher final : public ProgramLauncher {
 public:
  explicit StoreLauncher(Cluster cluster) : cluster_(std::move(cluster)) {}

  Started start(const ProgramStart& /*how*/) override {
    if (!store_ || !cluster_.shared) store_ = std::make_shared<Store>(cluster_.workload);
    return {std::make_unique<StoreProgram>(store_, cluster_.tamper), {}};
  }
  std::string likely_nondeterminism() override { return ""; }
  std::map<std::string, std::string> files_read() override { return {}; }

 private:
  Cluster cluster_;
  std::shared_ptr<Store> store_;
};

RunResult run_with(const Cluster& cluster, const std::shared_ptr<ProgramLauncher>& launcher) {
  Registry registry;
  registry.add(protocol(launcher));
  const std::string text =
      R"({"name": "test", "protocol": "maelstrom", "nodes": 3, "duration": "20s", "seed": 1,
      "liveness": {"bound": "60s"}, "config": {},
      "clients": {"count": 3, "operations": 100, "workload": ")" +
      cluster.workload + "\"}}";
  RunOptions options;
  options.record_history = true;
  return prepare_run(load_scenario(text, "test", registry, cluster.settings), registry)
      .run(options);
}

RunResult run_stores(const Cluster& cluster) {
  return run_with(cluster, std::make_shared<StoreLauncher>(cluster));
}

// Returns "pass", or the property and its reason.
std::string outcome(const Cluster& cluster) {
  const RunResult result = run_stores(cluster);
  if (result.violations.empty())
    return result.undecided.empty() ? "pass" : "undecided: " + result.undecided;
  return result.violations[0].property + ": " + result.violations[0].reason;
}

testing::AssertionResult has(const std::string& text, const std::string& part) {
  return testing::AssertionResult(text.find(part) != std::string::npos) << text;
}

Tamper on_type(std::string type, std::function<void(Value&)> change) {
  return
      [type = std::move(type), change = std::move(change)](const Message& request, Value& reply) {
        if (request.type() == type) change(reply);
      };
}

void drop(Value& reply) { reply = {}; }

// Replaces a reply by an error, although the operation has taken effect.
std::function<void(Value&)> fail_with(int64_t code) {
  return [code](Value& reply) {
    reply = error_reply(code).with("in_reply_to", member(reply, "in_reply_to"));
  };
}

TEST(MaelstromWorkloads, ASharedStorePasses) {
  for (const std::string_view name : kWorkloadNames)
    EXPECT_EQ(outcome({std::string(name)}), "pass") << name;
}

TEST(MaelstromWorkloads, LostRepliesAreNoViolation) {
  for (const std::string_view name : kWorkloadNames) {
    const Tamper lose_some = [count = 0](const Message&, Value& reply) mutable {
      if (++count % 7 == 0) drop(reply);
    };
    EXPECT_EQ(outcome({std::string(name), true, lose_some, {"/config/timeout=500ms"}}), "pass")
        << name;
  }
}

TEST(MaelstromWorkloads, SeparateStoresFail) {
  const std::map<std::string, std::string> expected{
      {"unique-ids", "unique_ids: n"},
      {"broadcast", "set_converges: n0's final read lacks"},
      {"g-set", "set_converges: n0's final"},
      {"g-counter", "counter_converges: n0's final read returned"},
      {"pn-counter", "counter_converges: n0"},
      {"lin-kv", "linearizable: c"},
      {"txn-list-append", "violates strict-serializable"},
      {"txn-rw-register", "violates strict-serializable"},
      {"kafka", "log_consistent: n"}};
  for (const auto& [name, reason] : expected) EXPECT_TRUE(has(outcome({name, false}), reason));
}

TEST(MaelstromWorkloads, AnotherEchoFails) {
  const Tamper other = on_type("echo", [](Value& reply) { reply.set("echo", Value::number(7)); });
  EXPECT_TRUE(has(outcome({"echo", true, other}), "echoed 7 instead of \"Please echo"));
}

TEST(MaelstromWorkloads, AnInventedElementFails) {
  const Tamper invent = on_type("read", [](Value& reply) { reply.set("messages", json("[-1]")); });
  EXPECT_TRUE(
      has(outcome({"broadcast", true, invent}), "'s read contains -1, which had not been added"));
}

TEST(MaelstromWorkloads, OnlyDefiniteErrorsRuleOutAnEffect) {
  const auto with_code = [](int64_t code) {
    const Tamper fail_at_n1 = [code](const Message& request, Value& reply) {
      if (request.type() == "add" && request.dest() == "n1") fail_with(code)(reply);
    };
    return outcome({"g-counter", true, fail_at_n1});
  };
  for (const int64_t code : {0, 13, 1000}) EXPECT_EQ(with_code(code), "pass");
  for (const int64_t code : {11, 30}) EXPECT_TRUE(has(with_code(code), "counter_converges"));
}

TEST(MaelstromWorkloads, AMissingKeyIsAnObservation) {
  EXPECT_TRUE(has(outcome({"lin-kv", true, on_type("read", fail_with(20))}), "= nil"));
}

TEST(MaelstromWorkloads, ConsistencyModelsAreHonoured) {
  const auto under = [](const std::string& model, bool shared) {
    return outcome(
        {"txn-rw-register", shared, {}, {"/config/consistency_models=[\"" + model + "\"]"}});
  };
  EXPECT_EQ(under("read-committed", false), "pass");
  EXPECT_TRUE(has(under("serializable", false), "violates serializable"));
  EXPECT_TRUE(has(under("read-atomic", false),
                  "undecided: isolation: the history is read-committed but not"));
  EXPECT_EQ(under("read-atomic", true), "pass");
  EXPECT_THROW(under("causal", true), InputError);
}

TEST(MaelstromWorkloads, AvailabilityIsHonoured) {
  const Tamper refuse_at_n1 = [](const Message& request, Value& reply) {
    if (request.dest() == "n1") fail_with(11)(reply);
  };
  EXPECT_EQ(outcome({"echo", true, {}, {"/config/availability=total"}}), "pass");
  EXPECT_EQ(outcome({"echo", true, refuse_at_n1, {"/config/availability=0.6"}}), "pass");
  EXPECT_TRUE(has(outcome({"echo", true, refuse_at_n1, {"/config/availability=0.7"}}),
                  "n1 answered echo with the error temporarily-unavailable"));
}

TEST(MaelstromWorkloads, WithoutEvidenceTheRunIsUndecided) {
  EXPECT_TRUE(has(outcome({"echo", true, on_type("echo", drop)}),
                  "undecided: operations_succeed: no operation succeeded; n"));
  EXPECT_TRUE(has(outcome({"echo", true, {}, {"/config/rate=0"}}), "no operation was invoked"));
  EXPECT_TRUE(
      has(outcome({"lin-kv", true, on_type("read", fail_with(11))}), "read operations succeeded"));
  EXPECT_TRUE(has(outcome({"broadcast", false, {}, {"/liveness/bound=5s"}}), "undecided"));
  const Tamper silent_n2 = [](const Message& request, Value& reply) {
    if (request.dest() == "n2" && request.type() == "read") drop(reply);
  };
  EXPECT_TRUE(
      has(outcome({"g-set", true, silent_n2}), "undecided: operations_succeed: n2 is stuck"));
  const Tamper refusing_n2 = [](const Message& request, Value& reply) {
    if (request.dest() == "n2" && request.type() == "read") fail_with(11)(reply);
  };
  EXPECT_TRUE(has(outcome({"g-set", true, refusing_n2}),
                  "undecided: operations_succeed: no final read at n2"));
}

TEST(MaelstromWorkloads, AMalformedReplyNamesItsField) {
  const auto with = [](const char* workload, const char* type, const char* field,
                       const char* value) {
    const Tamper change = on_type(type, [=](Value& reply) {
      value != nullptr ? void(reply.set(field, json(value))) : reply.erase(field);
    });
    const std::string out = outcome({workload, true, change});
    EXPECT_TRUE(has(out, std::string("well_formed: the field \"") + field + "\" of n"));
    return out;
  };
  EXPECT_TRUE(has(with("echo", "echo", "type", "\"echo\""), "expected \"echo_ok\""));
  EXPECT_TRUE(has(with("echo", "echo", "in_reply_to", nullptr), "the request's msg_id"));
  EXPECT_TRUE(has(with("unique-ids", "generate", "id", nullptr), "is missing"));
  EXPECT_TRUE(has(with("broadcast", "broadcast", "message", "1"), "is not allowed"));
  EXPECT_TRUE(has(with("broadcast", "read", "messages", "{}"), "expected a list"));
  EXPECT_TRUE(has(with("g-counter", "read", "value", "0.5"), "expected an integer"));
  EXPECT_TRUE(has(with("txn-list-append", "txn", "txn", "[]"), "has 0 micro-operations"));
  EXPECT_TRUE(has(with("kafka", "poll", "msgs", R"({"0": [1]})"), "[offset, message] pairs"));
}

std::vector<std::string> invocations(std::vector<std::string> settings) {
  settings.emplace_back("/config/closing_operations=false");  // they do not count as operations
  std::vector<std::string> out;
  for (const OpRecord& record : run_stores({"lin-kv", true, {}, settings}).history) {
    if (record.op.phase != OpPhase::invoke) continue;
    out.push_back(std::to_string(record.time.ns) + check::named_call(record.op)->text);
  }
  std::sort(out.begin(), out.end());
  return out;
}

TEST(MaelstromWorkloads, FewerOperationsLeaveTheOthersUnchanged) {
  const std::vector<std::string> all = invocations({});
  const std::vector<std::string> few = invocations({"/clients/operations=10"});
  EXPECT_GE(all.size(), 97u);
  EXPECT_EQ(few.size(), 10u);
  EXPECT_TRUE(std::includes(all.begin(), all.end(), few.begin(), few.end()));
  EXPECT_NEAR(invocations({"/config/rate=0.5"}).size(), 10, 2);
}

TEST(MaelstromWorkloads, StatisticsCountLostElements) {
  const Statistics good = statistics("broadcast", run_stores({"broadcast"}).history);
  const Statistics bad = statistics("broadcast", run_stores({"broadcast", false}).history);
  const uint64_t sent = good.by_function.at("broadcast").ok;
  EXPECT_EQ(good.total.ok, sent + good.by_function.at("read").ok);
  EXPECT_EQ(good.set->stable, sent);
  EXPECT_EQ(good.set->stale, 0u);
  EXPECT_EQ(bad.set->lost, sent);
}

TEST(MaelstromWorkloads, ARunNeedsAProgram) {
  try {
    run_with({"echo"}, nullptr);
    FAIL();
  } catch (const InputError& error) {
    EXPECT_TRUE(has(error.what(), "--bin"));
  }
}

TEST(MaelstromWorkloads, TopologiesAreMaelstroms) {
  const auto of = [](Topology topology, uint32_t servers, const char* node) {
    return datum_of(member(topology_map(topology, {servers}), node)).json();
  };
  EXPECT_EQ(of(Topology::grid, 5, "n1"), R"(["n4","n2","n0"])");
  EXPECT_EQ(of(Topology::grid, 5, "n2"), R"(["n1"])");
  EXPECT_EQ(of(Topology::line, 3, "n1"), R"(["n0","n2"])");
  EXPECT_EQ(of(Topology::total, 3, "n0"), R"(["n1","n2"])");
  EXPECT_EQ(of(Topology::tree3, 6, "n1"), R"(["n0","n4","n5"])");
  EXPECT_EQ(of(Topology::tree, 1, "n0"), "[]");
}

}  // namespace
}  // namespace ordain::maelstrom
