// A protocol with two kinds of server, whose sequencer has a majority of replicas store each
// number.
#include <gtest/gtest.h>
#include <ordain/gtest.h>
#include <ordain/property.h>
#include <ordain/protocol.h>
#include <ordain/script.h>

#include "tests/support/paths.h"
#include "tests/support/process.h"

namespace ordain::kinds_test {
namespace {

using api::Status;
using testing::IsSubstring;

BOOST_DEFINE_ENUM_CLASS(Mutant, skips_store)
BOOST_DEFINE_ENUM_CLASS(LogTimer, again)

struct LogConfig : Planted<Mutant> {};
struct Store {
  uint64_t number;
};
struct Stored {
  uint64_t number;
};
struct Committed {
  uint64_t number;
};
BOOST_DESCRIBE_STRUCT(Store, (), (number))
BOOST_DESCRIBE_STRUCT(Stored, (), (number))
BOOST_DESCRIBE_STRUCT(Committed, (), (number))

struct Replica;

struct Sequencer {
  using Ctx = Context<Sequencer>;
  using Config = LogConfig;
  using Messages = std::variant<Stored>;
  using Timer = LogTimer;

  uint64_t number = 1;
  std::set<NodeId> holders;
  BOOST_DESCRIBE_CLASS(Sequencer, (), (number, holders), (), ())

  Sequencer(const Config& /*config*/, NodeId /*self*/) {}
  void on_start(Ctx& ctx) const { on_timer(Timer::again, ctx); }
  void on_timer(Timer /*timer*/, Ctx& ctx) const {
    for (const NodeId replica : ctx.servers<Replica>()) ctx.send(replica, Store{number});
    ctx.set_timer(Timer::again, milliseconds(200));
  }
  void on(const Stored& stored, NodeId from, Ctx& ctx) {
    if (stored.number == number) holders.insert(from);
    if (2 * holders.size() <= ctx.servers<Replica>().size()) return;
    ctx.fact(Committed{number++});
    holders.clear();
  }
};

struct Replica {
  using Ctx = Context<Replica>;
  using Config = LogConfig;
  using Messages = std::variant<Store>;

  uint64_t actions = 0;
  BOOST_DESCRIBE_CLASS(Replica, (), (actions), (), ())

  Replica(const Config& /*config*/, NodeId /*self*/) {}
  static void on(const Store& store, NodeId /*from*/, Ctx& ctx) {
    if (!ctx.config().broken(Mutant::skips_store)) ctx.fact(Stored{store.number});
    ctx.send(ctx.servers<Sequencer>().front(), Stored{store.number});
  }
  void on_action(const ActionCall& /*call*/, Ctx& ctx) {
    ++actions;
    finish_action(ctx, {.values = {ctx.self().value + 1}});
  }
};

// It fails unless the kind Asked begins at the first server.
template <class Asked, class OwnConfig = LogConfig>
struct Asker {
  using Ctx = Context<Asker>;
  using Config = OwnConfig;
  using Messages = std::variant<Store>;

  BOOST_DESCRIBE_CLASS(Asker, (), (), (), ())

  Asker(const Config& /*config*/, NodeId /*self*/) {}
  static void on_start(Ctx& ctx) { SIM_ASSERT(ctx.template servers<Asked>().front() == NodeId(0)); }
  static void on(const Store& /*store*/, NodeId /*from*/, Ctx& /*ctx*/) {}
};

struct KeepsCommitting : Hears<KeepsCommitting, Committed> {
  static constexpr PropertyText kText{"keeps_committing", "a number is committed after healing",
                                      PropertyKind::eventually};

  void on_heal(const std::vector<NodeId>& /*core*/) override { waits = true; }
  void on(const Committed& /*fact*/, const FactEvent& /*at*/, Report& /*report*/) { waits = false; }
  std::string pending() const override { return waits ? "nothing is committed" : ""; }

  bool waits = false;
  BOOST_DESCRIBE_CLASS(KeepsCommitting, (), (waits), (), ())
};

struct Update {
  std::vector<uint64_t> reads;
  std::map<uint64_t, int64_t> writes;
};

Update read_update(ActionReader& in) {  // {"update": {"read": ["x"], "write": {"x": 2, "y": 3}}}
  Update update;
  const auto [read, write] = in.fields(in.argument(), "read", "write");  // each is optional
  if (read) {
    for (const auto& key : in.list(*read)) update.reads.push_back(in.key(key));
  }
  if (write) {
    for (const auto& [key, value] : in.members(*write)) update.writes[key] = in.value(value);
  }
  return update;
}

void add_checks(Protocol& protocol) {
  add_fact<Stored>(protocol);
  add_fact<Committed>(protocol);
  add_property<KeepsCommitting>(protocol);
  add_mutant(protocol, Mutant::skips_store, {"a replica only replies", "stored"});
}

Protocol log_protocol() {
  const Table<LogConfig> settings("log");
  Protocol protocol = make_protocol("log", "A sequencer and its replicas.", settings);
  add_servers<Sequencer>(protocol, "sequencer", 1);
  add_servers<Replica>(protocol, "replica");  // the rest of the scenario's "nodes"
  add_quorum_check(protocol, {"stored", "a majority of the replicas has a committed number"},
                   &Committed::number, &Stored::number)
      .among<Replica>();
  add_checks(protocol);
  add_action(protocol.actions, {.name = "update",
                                .about = "returns the number of the server that gets it",
                                .example = R"({"update": {"write": {"x": 2, "y": 3}}, "on": "n2"})",
                                .read =
                                    [](ActionReader& in) {
                                      if (const auto on = in.option("on")) in.subject(*on);
                                      return read_update(in);
                                    },
                                .returns = ActionReturns::values,
                                .performer = Performer::subject,
                                .options = {{"on", "the server"}}});
  return protocol;
}

void register_log(Registry& registry) { registry.add(log_protocol()); }

constexpr const char* kCalm = R"({"name": "s", "protocol": "log", "nodes": 4, "duration": "1s"})";
constexpr const char* kMutant = R"(/mutants=["log.skips_store"])";
constexpr const char* kSwarm = R"(/swarm="default")";

class Kinds : public testing::Test {
 protected:
  Kinds() { register_log(registry_); }

  Scenario load(const std::vector<std::string>& settings = {}) const {
    return api::load_text(registry_, kCalm, {settings});
  }
  api::RunOutcome run(const std::vector<std::string>& settings = {}) const {
    return api::run(registry_, load(settings), {.keep_trace = true});
  }
  // Returns the error or the violation of a run.
  std::string complaint(const std::vector<std::string>& settings = {}) const {
    try {
      const api::RunOutcome outcome = run(settings);
      return outcome.violation() != nullptr ? outcome.violation()->reason : "";
    } catch (const InputError& error) {
      return std::string("error: ") + error.what();
    }
  }
  // Returns the servers that crash before healing.
  std::string crashed(const std::string& setting) const {
    const api::RunOutcome outcome = run({setting, "/liveness=false"});
    std::string out;
    for (const TraceEvent& event : outcome.result.trace) {
      if (event.kind == EventKind::crash) out += outcome.names.node(event.node);
    }
    return out;
  }
  // The protocol has no servers until `add` gives it some.
  void replace(const std::function<void(Protocol&)>& add) {
    Protocol protocol = make_protocol("log", "");
    add(protocol);
    registry_.replace(std::move(protocol));
  }
  void replace_build(bool shares_config, uint32_t replicas) {
    Protocol protocol = make_protocol<Replica>("log", "");
    protocol.build = [=](const ClusterPlan& /*plan*/) {
      std::vector<std::unique_ptr<NodeTable>> nodes;
      add_nodes<Asker<Replica>>(LogConfig{}, 1, nodes);
      if (shares_config) add_nodes<Replica>(std::make_shared<const LogConfig>(), replicas, nodes);
      if (!shares_config) add_nodes<Replica>(LogConfig{}, replicas, nodes);
      return nodes;
    };
    add_mutant(protocol, Mutant::skips_store, {"a replica only replies", ""});
    registry_.replace(std::move(protocol));
  }

  Registry registry_;
  test::TemporaryFolder folder_;
};

TEST_F(Kinds, HealingKeepsAMajorityOfEach) {
  std::set<size_t> sizes;
  for (uint64_t seed = 1; seed <= 40; ++seed) {
    const api::RunOutcome outcome = api::run(registry_, load(), {.seed = seed});
    ASSERT_EQ(outcome.status, Status::passed) << seed;
    sizes.insert(outcome.result.core.size());
  }
  EXPECT_EQ(sizes, (std::set<size_t>{3, 4}));
}

TEST_F(Kinds, ProgressAlsoNeedsTheDeclaredCore) {
  const std::vector<NodeId> three{NodeId(0), NodeId(1), NodeId(2)};
  EXPECT_TRUE(registry_.find("log")->can_progress(load().group().plan, three));
  Protocol protocol = log_protocol();
  protocol.core = [](const ClusterPlan& plan) { return plan.servers; };
  registry_.replace(protocol);
  EXPECT_FALSE(registry_.find("log")->can_progress(load().group().plan, three));
}

TEST_F(Kinds, PassTheDefaultSwarmAtOtherSizes) {
  const Scenario swarm = load({kSwarm});
  EXPECT_EQ(api::run_seeds(registry_, swarm, {1, 60}).status, Status::passed);
  std::set<size_t> replicas;
  for (uint64_t seed = 1; seed <= 60; ++seed) {
    const Scenario drawn = api::prepare(registry_, swarm, seed).scenario;
    replicas.insert(drawn.group().plan.servers_of<Replica>().size());
  }
  EXPECT_EQ(replicas, (std::set<size_t>{3, 4, 5}));
}

TEST_F(Kinds, TheDefaultSwarmLeavesAMajorityOfEachUp) {
  replace([](Protocol& protocol) {
    add_servers<Sequencer>(protocol, "sequencer");
    add_servers<Replica>(protocol, "replica", 3);
  });
  EXPECT_EQ(load({kSwarm, "/nodes=8"}).max_down.nodes, 1U);
}

TEST_F(Kinds, AShrunkFailureNamesThem) {
  const gtest::Simulation simulation(register_log, folder_.file("s.json", kCalm),
                                     {.settings = {kMutant, kSwarm}});
  EXPECT_PRED_FORMAT2(IsSubstring, "4 servers (sequencer: n1; replica: n2 to n4)",
                      gtest::Simulation(register_log, folder_.path("s.json")).run().report());
  api::FuzzOptions options;
  options.campaign.runs = 5;
  options.campaign.until_failure = true;
  options.repros.folder = folder_.path("failures");
  const auto found = simulation.fuzz(options);
  ASSERT_TRUE(found.violates("stored"));
  EXPECT_PRED_FORMAT2(IsSubstring, "sequencer: n1; replica: n2)", found.report());
}

TEST_F(Kinds, WorkInTheModelCheckerAndInScripts) {
  const char* bounds = R"(/explore={"timeouts": 0})";
  EXPECT_EQ(api::explore(registry_, load({bounds})).status, Status::passed);
  EXPECT_EQ(api::explore(registry_, load({bounds, kMutant})).status, Status::failed);
  Script script(registry_, load());
  script.settle({"n1", "n2", "n3"});
  EXPECT_EQ(script.state<Sequencer>("n1").number, 2U);
}

TEST_F(Kinds, AreNotSymmetric) {
  Protocol protocol = log_protocol();
  protocol.servers_differ = [](const ClusterPlan& /*plan*/) { return ""; };
  registry_.replace(protocol);
  EXPECT_PRED_FORMAT2(IsSubstring, "different kinds", complaint({"/explore/symmetry=true"}));
}

TEST_F(Kinds, AreTargetsOfFaults) {
  EXPECT_EQ(crashed(R"(/faults=[{"at": "1ms", "crash": "replica"}])"), "n2n3n4");
  EXPECT_EQ(crashed(R"(/faults=[{"at": "1ms", "crash": "any of sequencer"}])"), "n1");
  EXPECT_EQ(crashed(R"(/events=[{"crash": ["sequencer", "n3"]}])"), "n1n3");
  EXPECT_EQ(crashed(R"(/events=[{"crash": "any of replica"}])").size(), 2U);
  EXPECT_PRED_FORMAT2(IsSubstring, R"(did you mean "replica"?)",
                      complaint({R"(/events=[{"crash": "replicas"}])"}));
  EXPECT_PRED_FORMAT2(IsSubstring, "already names nodes",
                      complaint({R"(/regions={"replica": {"nodes": ["n1"]}})"}));
}

TEST_F(Kinds, AFaultOfASwarmFollowsAKindThatGrows) {
  const Scenario swarm = load({"/nodes=2", R"(/swarm={"config": {"/nodes": [4, 4]},
      "faults": [{"every": "1s", "crash": "replica"}]})"});
  EXPECT_EQ(api::prepare(registry_, swarm).scenario.swarm.rules.at(0).action.target()->nodes.size(),
            3U);
}

TEST_F(Kinds, AreServersOfActionsAndPatterns) {
  const char* story = R"(/events=[{"crash": ["n2", "n3"]},
      {"update": {}, "on": "crashed of replica", "expect": "no response"}])";
  EXPECT_EQ(complaint({story}), "");
  EXPECT_EQ(run({"/nodes=2", R"(/events=[{"update": {}, "on": "replica", "expect": 2},
      {"update": {}, "on": "any of replica", "expect": 2},
      {"expect": {"fact": "committed", "node": "sequencer"}}])"})
                .status,
            Status::passed);
  EXPECT_PRED_FORMAT2(IsSubstring, "any of replica",
                      complaint({R"(/events=[{"update": {}, "on": "replica"}])"}));
}

TEST_F(Kinds, LimitTheSizes) {
  EXPECT_PRED_FORMAT2(IsSubstring, "from 2 to 1000, for 1 sequencer and at least 1 replica",
                      complaint({"/nodes=1"}));
  replace([](Protocol& protocol) {
    add_servers<Sequencer>(protocol, "sequencer", 1);
    add_servers<Replica>(protocol, "replica", 2);
  });
  EXPECT_PRED_FORMAT2(IsSubstring, "3, for 1 sequencer and 2 replica", complaint());
}

TEST_F(Kinds, ComeBeforeClientsThatWereAddedEarlier) {
  replace([](Protocol& protocol) {
    add_servers<Replica>(protocol, "replica");
    add_clients<Asker<Replica>>(protocol, {"asks", "", nullptr},
                                [](const ClusterPlan& /*plan*/) { return LogConfig{}; });
    add_servers<Sequencer>(protocol, "sequencer", 1);
    add_checks(protocol);
    protocol.mutants.clear();
  });
  const api::RunOutcome outcome = run({"/clients/count=2"});
  EXPECT_EQ(outcome.result.verdict, Verdict::pass);
  EXPECT_EQ(outcome.scenario.nodes.kinds_text(), "replica: n1 to n3; sequencer: n4");
}

TEST_F(Kinds, MistakesInTheirRegistrationAreNamed) {
  struct Other {};
  const auto second = [](const char* name, std::optional<uint32_t> count) {
    return [=](Protocol& protocol) {
      add_servers<Replica>(protocol, "replica");
      add_servers<Sequencer>(protocol, name, count);
    };
  };
  const std::vector<std::pair<const char*, std::function<void(Protocol&)>>> mistakes{
      {"a fault's target", second("leader", 1)},
      {"a client", second("c1", 1)},
      {"that of a server", second("n1", 1)},
      {"lower-case", second("Lock Server", 1)},
      {"lower-case", second("", 1)},
      {"another kind has the name", second("replica", 1)},
      {"needs a count", second("sequencer", std::nullopt)},
      {"at least one server", second("sequencer", 0)},
      {"not within min_servers and max_servers", second("sequencer", UINT32_MAX)},
      {"it has no servers", [](Protocol& /*protocol*/) {}},
      {"already has this type",
       [](Protocol& protocol) {
         add_servers<Replica>(protocol, "left", 1);
         add_servers<Replica>(protocol, "right");
       }},
      {"its Config is not that of the settings",
       [](Protocol& protocol) {
         add_servers<Replica>(protocol, "replica");
         add_servers<Asker<Replica, Other>>(protocol, "asker", 1);
       }},
      {"make_protocol<Replica>() already has all servers",
       [](Protocol& protocol) {
         protocol = make_protocol<Replica>("log", "");
         add_servers<Sequencer>(protocol, "sequencer", 1);
       }},
      {"in conflict with add_servers()",
       [&](Protocol& protocol) {
         second("sequencer", 1)(protocol);
         protocol.build = make_protocol<Replica>("log", "").build;
       }},
      {"which kinds of server vote", [&](Protocol& protocol) {
         second("sequencer", 1)(protocol);
         add_quorum_check(protocol, {"stored", ""}, &Committed::number, &Stored::number);
       }}};
  for (const auto& [words, add] : mistakes) {
    replace(add);
    EXPECT_PRED_FORMAT2(IsSubstring, words, complaint());
    EXPECT_TRUE(complaint().starts_with("error: ")) << words;
  }
}

TEST_F(Kinds, ATypeThatIsNoKindIsAViolation) {
  registry_.replace(make_protocol<Sequencer>("log", ""));
  EXPECT_PRED_FORMAT2(IsSubstring, "Replica is no kind of server", complaint());
  replace_build(false, 3);  // the first server is no Replica, although make_protocol() said so
  EXPECT_PRED_FORMAT2(IsSubstring, "Replica is no kind of server", complaint());
}

TEST_F(Kinds, TheOnlyTypeHasAllServers) {
  registry_.replace(make_protocol<Replica>("log", ""));
  EXPECT_EQ(run().names.groups()[0].naming.kinds.at(0).nodes.size(), 4U);
  EXPECT_EQ(run().scenario.nodes.kinds_text(), "");
}

TEST_F(Kinds, AnOwnBuildGetsTheMutants) {
  replace_build(false, 3);
  const auto is_broken = [&](const std::vector<std::string>& settings) {
    const auto tables = registry_.find("log")->build(load(settings).group().plan);
    const auto& replicas = dynamic_cast<const TypedNodes<Replica>&>(*tables.at(1));
    return replicas.shared_config().broken(Mutant::skips_store);
  };
  EXPECT_TRUE(is_broken({kMutant}));
  EXPECT_FALSE(is_broken({}));
  replace_build(true, 3);
  EXPECT_PRED_FORMAT2(IsSubstring, "cannot be enabled in a shared Config", complaint({kMutant}));
}

TEST_F(Kinds, AnOwnBuildMustMakeThePlansNodes) {
  replace_build(false, 4);
  EXPECT_PRED_FORMAT2(IsSubstring, "makes 5 nodes", complaint());
  replace_build(false, 2);
  EXPECT_PRED_FORMAT2(IsSubstring, "the scenario has 4 servers and 0 clients", complaint());
}

class ActionArguments : public Kinds {
 protected:
  static std::string story(const std::string& argument) {
    return R"(/events=[{"on": "n2", "update": )" + argument + "}]";
  }
};

TEST_F(ActionArguments, AreListsAndObjects) {
  const Scenario scenario = load({story(R"({"read": ["x", "y"], "write": {"y": 7, "z": 8}})")});
  const auto update = entry_calls(scenario.group().plan).at(0).as<Update>();
  EXPECT_EQ(update.reads, (std::vector<uint64_t>{0, 1}));
  EXPECT_EQ(update.writes, (std::map<uint64_t, int64_t>{{1, 7}, {2, 8}}));
}

TEST_F(ActionArguments, AreRefusedAtTheirPlace) {
  for (const auto& [argument, words] :
       {std::pair("[1]", "/update: expected an object"),
        {R"({"reed": []})", R"(did you mean "read"?)"},
        {R"({"read": {"x": 1}})", "/update/read: expected a list"},
        {R"({"read": ["x", []]})", "/update/read/1: expected a key"},
        {R"({"write": ["x"]})", "/update/write: expected an object"},
        {R"({"write": {"x": {}}})", "/update/write/x: expected a value"}})
    EXPECT_PRED_FORMAT2(IsSubstring, words, complaint({story(argument)}));
}

TEST_F(ActionArguments, AreDrawnWithUniqueValues) {
  const Scenario swarm =
      load({R"(/swarm={"actions": [{"update": {"write": {"x": 1, "y": 2}}, "on": "n2"}]})"});
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    const auto calls = entry_calls(api::prepare(registry_, swarm, seed).scenario.group().plan);
    std::set<int64_t> values;
    for (const ActionCall& call : calls) {
      for (const auto& [key, value] : call.as<Update>().writes) values.insert(value);
    }
    EXPECT_EQ(values.size(), 2 * calls.size());
  }
}

TEST_F(ActionArguments, AreDrawnFromTheKindOfTheExample) {
  const Scenario swarm = load({R"(/swarm={"actions": [{"update": {}, "on": "n2"},
      {"update": {}, "on": "any of replica"}]})"});
  std::set<NodeId> subjects;
  for (uint64_t seed = 1; seed <= 10; ++seed) {
    for (const auto& call : entry_calls(api::prepare(registry_, swarm, seed).scenario.group().plan))
      subjects.insert(call.subject);
  }
  EXPECT_EQ(subjects, (std::set{NodeId(1), NodeId(2), NodeId(3)}));
}

TEST(DrawnValues, RepeatOnlyWhereTheyAreCompared) {
  const Registry& registry = builtin_registry();
  const Scenario swarm = api::load_text(registry, R"({"name": "s", "protocol": "two_phase_commit",
      "nodes": 3, "swarm": {"actions": [
        {"transaction": {"compare": {"x": 1}, "write": {"x": 2, "y": 3}}}]}})");
  size_t repeats = 0;
  for (uint64_t seed = 1; seed <= 20; ++seed) {
    const Value tree = api::prepare(registry, swarm, seed).scenario.tree;
    std::set<std::string> written;
    for (const Value& entry : tree.find("events")->items) {
      repeats += written.count(entry.at_pointer("/transaction/compare")->items.at(0).text);
      for (const Value& value : entry.at_pointer("/transaction/write")->items)
        EXPECT_TRUE(written.insert(value.text).second);
    }
  }
  EXPECT_GT(repeats, 0U);
}

TEST(DrawnValues, RepeatAsBeforeUnderOlderRules) {
  const std::string saved = test::source_dir() + "/tests/released/0.14/quirks/drawn_writes_repeat/";
  const Registry& registry = builtin_registry();
  EXPECT_EQ(api::run(registry, api::load(registry, saved + "drawn.json")).digest() + "\n",
            test::read_text(saved + "digest.txt"));
}

}  // namespace
}  // namespace ordain::kinds_test
