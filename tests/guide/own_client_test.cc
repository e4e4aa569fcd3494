// A protocol with its own client: its mutants, its liveness check, and the shrinking of its runs.
#include <gtest/gtest.h>
#include <ordain/api.h>
#include <ordain/main.h>
#include <ordain/property.h>
#include <ordain/protocol.h>
#include <unistd.h>

#include <filesystem>

#include "tests/support/process.h"

namespace ordain::own_client_test {
namespace {

BOOST_DEFINE_ENUM_CLASS(Mutant, server_stops, client_miscounts, never_retries, never_resumes,
                        abandons, wide_timer)
BOOST_DEFINE_FIXED_ENUM_CLASS(EchoTimer, int, retry)

struct EchoConfig : Planted<Mutant> {
  uint64_t each = 0;
};
struct Echo {
  uint64_t number;
};
BOOST_DESCRIBE_STRUCT(Echo, (), (number))

struct Server {
  using Ctx = Context<Server>;
  using Config = EchoConfig;
  using Messages = std::variant<Echo>;

  Server(const Config& /*config*/, NodeId /*self*/) {}
  static void on(const Echo& echo, NodeId client, Ctx& ctx) {
    if (echo.number <= 3 || !ctx.config().broken(Mutant::server_stops)) ctx.send(client, echo);
  }
  BOOST_DESCRIBE_CLASS(Server, (), (), (), ())
};

struct Client {
  using Ctx = Context<Client>;
  using Config = EchoConfig;
  using Messages = std::variant<Echo>;
  using Timer = EchoTimer;

  uint64_t number = 0;  // of its latest operation
  uint64_t last;        // it stops after this one
  bool is_waiting = false;

  Client(const Config& config, NodeId /*self*/) : last(config.each) {}
  void on_start(Ctx& ctx) { invoke_next(ctx); }
  void on_liveness_phase(Ctx& ctx) {  // the faults have ended, so it issues one more operation
    last = number + 1;
    invoke_next(ctx);
  }
  void invoke_next(Ctx& ctx) {
    if (is_waiting || number == last) return;
    is_waiting = true;
    ctx.operation({.phase = OpPhase::invoke, .function = Function::call, .number = ++number});
    on_timer(Timer::retry, ctx);
  }
  void on_timer(Timer /*timer*/, Ctx& ctx) const {
    ctx.send(NodeId(0), Echo{number});
    ctx.set_timer(Timer::retry, milliseconds(200));
  }
  void on(const Echo& echo, NodeId /*from*/, Ctx& ctx) {
    if (!is_waiting || echo.number != number) return;  // a duplicate
    is_waiting = false;
    ctx.cancel_timer(Timer::retry);
    ctx.operation({.phase = OpPhase::ok, .function = Function::call, .number = number});
    invoke_next(ctx);
  }
  BOOST_DESCRIBE_CLASS(Client, (), (number, last, is_waiting), (), ())
};

// Adds the mutants to the client to which the manual refers.
struct Faulty {
  using Ctx = Context<Faulty>;
  using Config = EchoConfig;
  using Messages = std::variant<Echo>;
  using Timer = EchoTimer;

  Client client;

  Faulty(const Config& config, NodeId self) : client(config, self) {}
  void on_start(Ctx& ctx) {
    if (ctx.config().broken(Mutant::wide_timer)) ctx.set_timer(Timer{256}, seconds(1));
    if (ctx.config().broken(Mutant::client_miscounts)) ++client.last;
    Client::Ctx inner(ctx);
    client.on_start(inner);
  }
  void on_liveness_phase(Ctx& ctx) {
    if (ctx.config().broken(Mutant::abandons)) client.is_waiting = false;
    Client::Ctx inner(ctx);
    if (!ctx.config().broken(Mutant::never_resumes)) client.on_liveness_phase(inner);
  }
  void on_timer(Timer timer, Ctx& ctx) const {
    Client::Ctx inner(ctx);
    if (!ctx.config().broken(Mutant::never_retries)) client.on_timer(timer, inner);
  }
  void on(const Echo& echo, NodeId from, Ctx& ctx) {
    Client::Ctx inner(ctx);
    client.on(echo, from, inner);
  }
  BOOST_DESCRIBE_CLASS(Faulty, (), (client), (), ())
};

template <class Client>
Protocol echo_protocol() {
  Protocol protocol = make_protocol<Server>("echo", "A server echoes numbers.");
  add_clients<Client>(protocol, {"numbers", "", nullptr}, [](const ClusterPlan& plan) {
    EchoConfig config = plan.config_as<EchoConfig>();
    config.each = plan.operations / plan.clients;
    return config;
  });
  boost::mp11::mp_for_each<boost::describe::describe_enumerators<Mutant>>([&](auto mutant) {
    add_mutant(protocol, mutant.value, {"a mistake", "operations_complete"});
  });
  return protocol;
}

constexpr const char* kScenario = R"({"name": "e", "protocol": "echo", "nodes": 1, "seed": 1,
  "clients": {"count": 1, "operations": 3}, "duration": "1s"})";
constexpr const char* kOutage = R"(/faults=[{"at": "1us", "crash": "n1"}])";

RunResult run_echo(const std::string& mutant, std::vector<std::string> settings = {}) {
  Registry registry;
  registry.add(echo_protocol<Faulty>());
  if (!mutant.empty()) settings.push_back(R"(/mutants=["echo.)" + mutant + "\"]");
  return api::run(registry, api::load_text(registry, kScenario, {settings})).result;
}

std::string violation_of(const RunResult& result) {
  if (result.violations.empty()) return "none";
  return result.violations[0].property + ": " + result.violations[0].reason;
}

TEST(OwnClient, IssuesOneMoreOperationAfterHealing) {
  const RunResult calm = run_echo(""), healed = run_echo("", {kOutage});
  EXPECT_EQ(calm.verdict, Verdict::pass);
  EXPECT_EQ(calm.operations.ok, 4U);
  EXPECT_EQ(healed.verdict, Verdict::pass);
  EXPECT_EQ(healed.operations.ok, 2U);
}

TEST(OwnClient, GetsItsMutants) { EXPECT_EQ(run_echo("client_miscounts").operations.ok, 5U); }

TEST(OwnClient, ViolatesOperationsCompleteUnlessItIsServedAfterHealing) {
  const std::string pending = "operations_complete: still pending: ";
  const std::string unanswered = pending + "no response since healing for c1";
  const std::string idle = pending + "c1 has invoked no operation since healing";
  for (const auto& [result, expected] : {std::pair(run_echo("server_stops"), unanswered),
                                         {run_echo("never_retries", {kOutage}), unanswered},
                                         {run_echo("abandons", {kOutage}), unanswered + "'s call"},
                                         {run_echo("never_resumes"), idle}}) {
    EXPECT_PRED_FORMAT2(testing::IsSubstring, expected, violation_of(result));
  }
}

TEST(OwnClient, NeedsNoNewOperationIfItWasBusyAtHealing) {
  const RunResult result = run_echo("never_resumes", {kOutage, "/clients/operations=1"});
  EXPECT_EQ(violation_of(result), "none");
  EXPECT_EQ(result.liveness.ok_operations, 1U);
}

TEST(OwnClient, AScenarioCanLetItWait) {
  EXPECT_TRUE(
      run_echo("server_stops", {R"(/properties=["-operations_complete"])"}).violations.empty());
}

// The check makes the liveness phase longer, and so changes the run.
TEST(OwnClient, ASavedRunOfAnOlderEngineHasTheCheckOnlyIfItHadIt) {
  const std::string old = R"(/fault_semantics="0.14")";
  EXPECT_EQ(run_echo("", {old}).operations.ok, 3U);
  EXPECT_EQ(run_echo("", {old, R"(/properties=["operations_complete"])"}).operations.ok, 4U);
  Protocol protocol = echo_protocol<Faulty>();
  add_completion_check(protocol);
  Registry registry;
  registry.add(std::move(protocol));
  EXPECT_EQ(api::run(registry, api::load_text(registry, kScenario, {{old}})).result.operations.ok,
            4U);
}

TEST(OwnClient, ATimerThatDoesNotFitIsNotTakenForAnother) {
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "a value from 0 to 255",
                      violation_of(run_echo("wide_timer")));
}

TEST(OwnClient, IsNotConfiguredForZeroClients) {
  Protocol protocol = make_protocol<Server>("echo", "");
  add_clients<Client>(protocol, {}, [](const ClusterPlan& plan) {
    EXPECT_GT(plan.clients, 0U);
    return std::make_shared<const EchoConfig>();
  });
  ClusterPlan plan;
  plan.servers = 1;
  plan.config = std::make_shared<const EchoConfig>();
  EXPECT_EQ(protocol.build(plan).size(), 1U);
  plan.clients = 1;
  EXPECT_EQ(protocol.build(plan).size(), 2U);
}

TEST(OwnClient, ASharedConfigMustBringItsMutants) {
  Protocol protocol = make_protocol<Server>("echo", "");
  add_clients<Client>(protocol, {},
                      [](const ClusterPlan&) { return std::make_shared<const EchoConfig>(); });
  ClusterPlan plan;
  plan.servers = plan.clients = 1;
  plan.config = std::make_shared<const EchoConfig>();
  plan.mutants = {"echo.abandons"};
  EXPECT_THROW(protocol.build(plan), InputError);
}

// Returns what is pending after these events of one healed client.
std::string pending_after(const std::vector<OpEvent>& events) {
  ClusterPlan plan;
  plan.servers = plan.clients = 1;
  Registry registry;
  registry.add(echo_protocol<Client>());
  const std::unique_ptr<Property> property = registry.find("echo")->properties.at(0).make(plan);
  property->on_heal({NodeId(0), NodeId(1)});
  Report report;
  for (const OpEvent& op : events) property->on_operation({op, NodeId(1), Time{}}, report);
  EXPECT_EQ(property->reached(), property->pending().empty());
  return property->pending();
}

TEST(OwnClient, OnlyAMarkedFailureIsAResponse) {
  const OpEvent invoke{.number = 1};
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "have only failed",
                      pending_after({invoke, {.phase = OpPhase::failed, .number = 1}}));
  EXPECT_EQ(pending_after({invoke, {.phase = OpPhase::failed, .number = 1, .fresh = true}}), "");
}

TEST(OwnClient, OneResponseDoesNotExcuseAnOperationBesideIt) {
  const OpEvent read{.function = Function::read, .number = 1};
  const OpEvent write{.function = Function::write, .number = 2};
  const OpEvent answer{.phase = OpPhase::ok, .function = Function::read, .number = 1};
  EXPECT_PRED_FORMAT2(testing::IsSubstring, "c1's write", pending_after({read, write, answer}));
  EXPECT_EQ(pending_after({read, answer, write}), "");
}

// Ends the process as soon as the shrinker tries fewer operations.
void register_unshrinkable(Registry& registry) {
  Protocol protocol = echo_protocol<Client>();
  protocol.build = [build = protocol.build](const ClusterPlan& plan) {
    if (plan.operations < 3 || plan.clients == 0) _exit(42);
    return build(plan);
  };
  registry.add(std::move(protocol));
}

TEST(OwnClient, AFailureIsSavedAndNamedBeforeItIsShrunk) {
  const test::TemporaryFolder folder;
  std::vector<std::string> words{"app", "fuzz", folder.file("e.json", kScenario), "--runs=1"};
  words.insert(words.end(), {"--mutant=echo.server_stops", "--out=" + folder.path("failures")});
  std::vector<char*> argv;
  argv.reserve(words.size());
  for (std::string& word : words) argv.push_back(word.data());
  EXPECT_EXIT(std::exit(program(static_cast<int>(argv.size()), argv.data(), register_unshrinkable)),
              testing::ExitedWithCode(1),
              "operations_complete, saved as .*/e-operations_complete-.*json.*status 42");
  EXPECT_FALSE(std::filesystem::is_empty(folder.path("failures")));
}

}  // namespace
}  // namespace ordain::own_client_test
