// Clients that consist of one procedure, against a store on a single server.
#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/client.h>
#include <ordain/script.h>

#include "tests/support/process.h"

namespace ordain::driven_client_test {
namespace {

BOOST_DEFINE_ENUM_CLASS(Mutant, executes_retries, ignores_compares, falls_silent, reads_stale,
                        fails_on_timeout, omits_results)
BOOST_DEFINE_ENUM_CLASS(StoreArea, data)

struct StoreConfig : Planted<Mutant> {};

struct Executed {
  bool is_refused = false;
  std::optional<int64_t> value{};
  Transaction parts{};
};
struct Execute {
  using Reply = Executed;
  Operation operation;
};
struct Data {
  std::map<uint64_t, int64_t> values, earlier;
  std::map<std::pair<NodeId, uint64_t>, Executed> results;
};
BOOST_DESCRIBE_STRUCT(Executed, (), (is_refused, value, parts))
BOOST_DESCRIBE_STRUCT(Execute, (), (operation))
BOOST_DESCRIBE_STRUCT(Data, (), (values, earlier, results))

std::optional<int64_t> value_in(const std::map<uint64_t, int64_t>& values, uint64_t key) {
  return values.contains(key) ? std::optional(values.at(key)) : std::nullopt;
}

struct Store {
  using Ctx = Context<Store>;
  using Config = StoreConfig;
  using Messages = std::variant<Execute>;
  using Area = StoreArea;
  using Records = std::variant<Data>;

  Data data;
  BOOST_DESCRIBE_CLASS(Store, (), (data), (), ())

  Store(const Config& /*config*/, NodeId /*self*/) {}
  static Store recover(const Config& config, NodeId self, const Durable& disk) {
    Store store(config, self);
    if (const auto* saved = disk.find<Data>(Area::data)) store.data = *saved;
    return store;
  }

  std::optional<Executed> on(const Execute& request, NodeId /*from*/, Ctx& ctx) {
    const Operation& operation = request.operation;
    const auto [result, is_new] = data.results.try_emplace({operation.client, operation.number});
    if (is_new || ctx.config().broken(Mutant::executes_retries)) {
      result->second = operation.function == Function::txn ? transact(operation.parts, ctx.config())
                                                           : execute(operation, ctx.config());
      ctx.put(Area::data, data);
    }
    if (ctx.config().broken(Mutant::falls_silent) && operation.number == 2) return std::nullopt;
    return result->second;
  }

  Executed execute(const Operation& operation, const Config& config) {
    const std::optional<int64_t> old = value_in(data.values, operation.key);
    if (operation.function == Function::get) return {.value = old};
    const bool is_cas = operation.function == Function::cas;
    if (is_cas && old != operation.value && !config.broken(Mutant::ignores_compares))
      return {.is_refused = true};
    data.values[operation.key] = is_cas ? operation.new_value : operation.value;
    return {.value = old};
  }

  Executed transact(Transaction parts, const Config& config) {
    const bool writes = std::prev(parts.end())->kind == PartKind::write;
    const auto before = !writes && config.broken(Mutant::reads_stale) ? data.earlier : data.values;
    for (TransactionPart& part : parts) {
      const std::optional<int64_t> old = value_in(before, part.key);
      if (part.kind == PartKind::read)
        part = {part.kind, old.has_value(), part.key, old.value_or(0)};
      if (part.kind == PartKind::compare && old != part.value &&
          !config.broken(Mutant::ignores_compares))
        return {.is_refused = true};
      if (part.kind == PartKind::write) data.values[part.key] = part.value;
    }
    if (writes) data.earlier = before;
    return {.parts = parts};
  }
};

struct Client {
  using Config = StoreConfig;
  static Procedure<Outcome> perform(Flow<Client>& flow, const Operation& operation) {
    const Timeout timeout{.after = seconds(2), .retry_every = milliseconds(100)};
    const auto reply = co_await flow.ask(NodeId(0), Execute{operation}, timeout);
    if (!reply) co_return Outcome::indeterminate();
    co_return reply->is_refused ? Outcome::refused() : Outcome::ok(reply->value);
  }
};

// It has a member, mutants and a second procedure, and retries for ever.
struct Persistent {
  using Config = StoreConfig;
  uint64_t replies = 0;
  BOOST_DESCRIBE_CLASS(Persistent, (), (replies), (), ())

  static Procedure<> count(Flow<Persistent>& flow) {
    flow.call([](Persistent& client) { ++client.replies; });
    co_return;
  }
  static Procedure<Outcome> perform(Flow<Persistent>& flow, const Operation& operation) {
    const Execute request{operation};
    if (flow.config().broken(Mutant::fails_on_timeout)) {
      const auto reply = co_await flow.ask(NodeId(0), request, Timeout{milliseconds(100)});
      if (!reply) co_return Outcome::failed();
    }
    const Executed reply = co_await flow.ask(NodeId(0), request, Retry{milliseconds(100)});
    flow.start<count>();
    if (reply.is_refused) co_return Outcome::refused();
    if (flow.config().broken(Mutant::omits_results)) co_return Outcome::ok();
    if (operation.function == Function::txn) co_return Outcome::ok(reply.parts);
    co_return Outcome::ok(reply.value);
  }
};

struct Swap {
  uint64_t key;
  int64_t value;
};
BOOST_DESCRIBE_STRUCT(Swap, (), (key, value))

struct Swapper {
  using Config = StoreConfig;
  static Swap draw(Draw& draw) { return {.key = draw.pick(3), .value = draw.unique_value()}; }
  static Procedure<Outcome> perform(Flow<Swapper>& flow, const Swap& swap, Operation operation) {
    operation.key = swap.key;
    operation.value = swap.value;
    const Executed old = co_await flow.ask(NodeId(0), Execute{operation}, Retry{milliseconds(100)});
    co_return old.is_refused ? Outcome::refused() : Outcome::ok(old.value);
  }
};

Protocol store() {
  Protocol protocol = make_protocol<Store>("store", "A store on one server.");
  protocol.max_servers = 1;
  boost::mp11::mp_for_each<boost::describe::describe_enumerators<Mutant>>([&](auto mutant) {
    add_mutant(protocol, mutant.value, {"a mistake", ""});
  });
  return protocol;
}

Protocol registers() {
  Protocol protocol = store();
  add_clients<Client>(protocol);
  return protocol;
}

Protocol persistent(Workload workload) {
  Protocol protocol = store();
  add_clients<Persistent>(protocol, workload);
  return protocol;
}

Protocol with_swap_action(Protocol protocol) {
  add_action(protocol.actions, {.name = "swap",
                                .about = "replaces a value, and returns the old one",
                                .example = R"({"swap": 1})",
                                .read =
                                    [](ActionReader& in) {
                                      return Swap{0, in.value(in.argument())};
                                    },
                                .returns = ActionReturns::values});
  return protocol;
}

Protocol swaps() {
  Protocol protocol = store();
  add_clients<Swapper>(protocol);
  return with_swap_action(std::move(protocol));
}

constexpr const char* kCalm = R"("duration": "2s", "clients": {"count": 2, "operations": 20})";
constexpr const char* kSwarm = R"("swarm": "default", "duration": "3s")";

// A registered protocol, with the rest of a scenario's keys.
struct Subject {
  Registry registry;
  Scenario scenario;

  Subject(Protocol protocol, const std::string& keys, const std::string& mutant = "") {
    registry.add(std::move(protocol));
    const std::string mutants = mutant.empty() ? "" : R"("mutants": ["store.)" + mutant + "\"], ";
    scenario = api::load_text(registry, R"({"name": "s", "protocol": "store", "nodes": 1, )" +
                                            mutants + R"("seed": 1, )" + keys + "}");
  }
  RunResult run() const { return api::run(registry, scenario).result; }
  std::string verdict() const {
    const RunResult result = run();
    if (result.violations.empty()) return result.verdict == Verdict::pass ? "pass" : "undecided";
    return result.violations[0].property + ": " + result.violations[0].reason;
  }
  api::FuzzOutcome fuzz(bool shrinks = false) const {
    const test::TemporaryFolder folder;
    api::FuzzOptions options;
    options.campaign.runs = 60;
    options.repros.folder = folder.path("failures");
    options.repros.shrink = shrinks;
    return api::fuzz(registry, scenario, options);
  }
  std::string fuzz_verdict() const {
    const api::FuzzOutcome outcome = fuzz();
    if (!outcome.failures.empty()) return outcome.failures[0].failure.violation.property;
    return outcome.status == api::Status::passed ? "pass" : "undecided";
  }
};

TEST(DrivenClient, IssuesItsShareAndTwoMoreAfterHealing) {
  for (const Protocol& protocol : {registers(), persistent(Workload::transactions), swaps()}) {
    const RunResult result = Subject(protocol, kCalm).run();
    EXPECT_EQ(result.verdict, Verdict::pass);
    EXPECT_EQ(result.operations.indeterminate, 0U);
    // The first client of transactions adds one over several keys.
    EXPECT_EQ(result.operations.invoked, protocol.workloads[0].actions.size() == 4 ? 25U : 24U);
  }
}

TEST(DrivenClient, ACorrectStorePassesTheDefaultSwarm) {
  for (const Protocol& protocol : {registers(), persistent(Workload::reads_and_writes),
                                   persistent(Workload::transactions), swaps()}) {
    EXPECT_EQ(Subject(protocol, kSwarm).fuzz_verdict(), "pass") << protocol.workloads[0].about;
  }
}

TEST(DrivenClient, TheSwarmFindsTheMutantsOfServersAndClients) {
  for (const char* mutant : {"executes_retries", "ignores_compares", "fails_on_timeout"}) {
    EXPECT_EQ(Subject(persistent(Workload::registers), kSwarm, mutant).fuzz_verdict(),
              "linearizable")
        << mutant;
    EXPECT_EQ(Subject(persistent(Workload::transactions), kSwarm, mutant).fuzz_verdict(),
              "strict_serializable")
        << mutant;
  }
}

TEST(DrivenClient, AFailureShrinksToThreeOperationsAtMost) {
  const api::FuzzOutcome outcome = Subject(registers(), kCalm, "ignores_compares").fuzz(true);
  ASSERT_FALSE(outcome.failures.empty());
  ASSERT_TRUE(outcome.failures[0].shrunk.has_value()) << outcome.failures[0].trouble;
  EXPECT_LE(outcome.failures[0].shrunk->operations, 3U) << outcome.failures[0].story;
}

TEST(DrivenClient, AHistoryCheckReplacesTheDefaultOne) {
  const std::string story = R"("events": [{"put": {"x": 1}}, {"put": {"x": 2}}, {"get": "x"}])";
  Protocol protocol = persistent(Workload::transactions);
  EXPECT_TRUE(
      Subject(protocol, story, "reads_stale").verdict().starts_with("strict_serializable: "));
  add_history_check(protocol, "serializable");
  const Subject weaker(protocol, story, "reads_stale");
  EXPECT_EQ(weaker.verdict(), "pass");
  EXPECT_EQ(names_of(weaker.registry.find("store")->properties),
            (std::vector<std::string>{"operations_complete", "serializable"}));
}

TEST(DrivenClient, AnOperationThatNeverEndsViolatesOperationsComplete) {
  for (const Protocol& protocol : {persistent(Workload::registers), swaps()}) {
    EXPECT_PRED_FORMAT2(testing::IsSubstring, "operations_complete: still pending: no response",
                        Subject(protocol, kCalm, "falls_silent").verdict());
  }
}

TEST(DrivenClient, CarriesOutTheActionsOfAStory) {
  const std::string story = R"("events": [{"get": "x", "expect": null}, {"put": {"x": 1}},
    {"cas": {"x": [2, 3]}, "expect": "failed"}, {"cas": {"x": [1, 4]}, "expect": "ok"},
    {"crash": "all"}, {"restart": "all"}, {"get": "x", "expect": 4}])";
  EXPECT_EQ(Subject(registers(), story).verdict(), "pass");
  EXPECT_EQ(Subject(persistent(Workload::transactions), story).verdict(), "pass");
  const std::string own = R"("events": [{"swap": 1, "expect": null}, {"swap": 2, "expect": 1}])";
  EXPECT_EQ(Subject(swaps(), own).verdict(), "pass");
}

TEST(DrivenClient, AStoryThatStopsWaitingEndsTheProcedure) {
  const Subject subject(persistent(Workload::registers),
                        R"("events": [{"crash": "n1"}, {"put": {"x": 1}, "expect": "no response"},
                          {"restart": "n1"}, {"wait": "1s"}, {"get": "x", "expect": null}])");
  EXPECT_EQ(subject.verdict(), "pass");
  EXPECT_EQ(subject.run().operations.indeterminate, 1U);
}

TEST(DrivenClient, RunsAProcedureForEachOutstandingOperation) {
  const Subject subject(registers(),
                        R"("clients": {"count": 1, "outstanding": 3, "think": "0ms"})");
  EXPECT_EQ(Script(subject.registry, subject.scenario).in_flight<Execute>("c1", "n1").size(), 3U);
}

TEST(DrivenClient, DrawsUniqueValuesAcrossRestarts) {
  const Subject subject(swaps(), R"("clients": {"count": 2, "outstanding": 2, "think": "0ms"})");
  Script script(subject.registry, subject.scenario);
  script.crash("c1");
  script.restart("c1");
  std::set<int64_t> values;
  for (const Execute& sent : script.in_flight<Execute>("*", "n1"))
    values.insert(sent.operation.value);
  EXPECT_EQ(values.size(), 6U);
}

TEST(DrivenClient, TakesTheStepsOfAScript) {
  const Subject subject(persistent(Workload::registers), kCalm);
  Script script(subject.registry, subject.scenario);
  const int64_t written = script.write("c1").value;
  script.settle();
  script.read("c2");
  script.settle();
  EXPECT_EQ(script.last_operation("c2").value, written);
  EXPECT_EQ(script.state<DrivenClient<Persistent>>("c2").client.replies, 1U);
  script.finish();
}

TEST(DrivenClient, TheModelCheckerFindsAMutant) {
  const std::string keys = R"("clients": {"count": 2, "operations": 2, "keys": 1, "think": "0ms"},
                              "explore": {"timeouts": 1, "picks": 3})";
  for (const Workload workload : {Workload::registers, Workload::transactions}) {
    const Subject correct(persistent(workload), keys);
    EXPECT_EQ(api::explore(correct.registry, correct.scenario).status, api::Status::passed);
    const Subject broken(persistent(workload), keys, "fails_on_timeout");
    EXPECT_EQ(api::explore(broken.registry, broken.scenario).counterexamples.size(), 1U);
  }
}

TEST(DrivenClient, RefusesTheKeysThatItWouldIgnore) {
  for (const std::string key : {R"("timeout": "1s")", R"("attempts": 2)", R"("sticky": false)",
                                R"("session_expiry": "1s")", R"("cas": "10%")"}) {
    EXPECT_THROW(Subject(persistent(Workload::reads_and_writes), R"("clients": {)" + key + "}"),
                 InputError)
        << key;
  }
}

TEST(DrivenClient, NamesAMissingResult) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "perform() ends a get without its value",
                      Subject(persistent(Workload::registers), kCalm, "omits_results").verdict());
  EXPECT_PRED_FORMAT2(
      testing::IsSubstring, "perform() ends a transaction without what it has read",
      Subject(persistent(Workload::transactions), kCalm, "omits_results").verdict());
}

TEST(DrivenClient, NamesAnActionThatItCannotExecute) {
  EXPECT_PRED_FORMAT2(
      testing::IsSubstring, "perform() cannot execute the action swap",
      Subject(with_swap_action(registers()), R"("events": [{"swap": 1}])").verdict());
}

struct Foreign {
  struct Config {};
  static Procedure<Outcome> perform(Flow<Foreign>& /*flow*/, const Operation& /*operation*/) {
    co_return Outcome::failed();
  }
};

TEST(DrivenClient, NamesMistakesOfTheRegistration) {
  Protocol protocol = store();
  add_clients<Swapper>(protocol);
  add_action(protocol.actions,
             {.name = "swap", .about = "", .example = "{}", .statuses = {"swapped"}});
  add_clients<Foreign>(protocol);
  Registry registry;
  registry.add(std::move(protocol));
  const std::vector<std::string> mistakes = registry.find("store")->registration.all_mistakes();
  ASSERT_EQ(mistakes.size(), 2U);
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "perform() executes the action swap", mistakes[0]);
  EXPECT_EQ(mistakes[1], "the Config of Foreign is not the protocol's");
}

}  // namespace
}  // namespace ordain::driven_client_test
