#include "sim/scenario/story/state_pattern.h"

#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/core/group_names.h"
#include "sim/run/run.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/prepared_run.h"
#include "sim/story/story.h"
#include "tests/support/draws.h"
#include "tests/support/paths.h"
#include "tests/support/scenarios.h"

namespace ordain {
namespace {

class StateRun {
 public:
  explicit StateRun(const Scenario& scenario, uint64_t seed = 1,
                    const Registry& registry = builtin_registry())
      : registry_(registry),
        prepared_(prepare_run(scenario, registry, seed)),
        run_(prepared_.spec, seed, {}) {}

  bool advance(uint64_t steps = UINT64_MAX) {
    while (steps > 0 && run_.step()) --steps;
    return steps == 0;
  }
  void use_never() { place_ = "/events/0/never/state"; }
  const World& world() { return run_.world(); }

  std::shared_ptr<const StateCondition> read(const std::string& pattern,
                                             const std::vector<NodeId>& nodes,
                                             Reading& reading) const {
    const Scenario& scenario = prepared_.scenario;
    return read_state_pattern({read_json(pattern, "pattern"), nullptr, place_}, nodes, scenario,
                              registry_, scenario.story ? scenario.story->words : StoryWords{},
                              reading);
  }
  // Returns "holds", the actual values, or the first error.
  std::string check(const std::string& pattern, uint32_t number = 0) {
    const NodeId node(number);
    Reading reading;
    const auto condition = read(pattern, {node}, reading);
    if (!condition) return "refused: " + reading.problems().at(0).text();
    return condition->holds(world(), node) ? "holds" : condition->actual(world(), node);
  }
  // Returns the state as --state gets it.
  Value printed(NodeId node) {
    const GroupNames names(world().groups(), world().groups().of(node), JsonUse::text);
    std::string json;
    JsonWriter writer(json, &names);
    world().table(node).write_json(world().slot(node), writer);
    for (size_t at = 0; (at = json.find(kLabelMark, at)) != json.npos;)
      json.erase(at, kLabelMark.size());
    return read_json(json, "state");
  }

 private:
  const Registry& registry_;
  PreparedRun prepared_;
  ordain::Run run_;
  std::string place_ = "/events/0/expect/state";
};

Scenario story_of_three(const std::string& protocol, const std::string& events) {
  return load_scenario(
      R"({"name": "s", "nodes": 3, "protocol": ")" + protocol + R"(", "events": [)" + events + "]}",
      "story", builtin_registry());
}

constexpr const char* kTwoPuts = R"({"put": {"x": "red"}}, {"put": {"y": 5}}, {"get": "z"})";

// Changes one number, boolean or list. Returns false if the chosen path ends in something else.
bool change_somewhere(Value& value, test::Draws& draws) {
  if (value.is(Value::Kind::boolean)) {
    value.flag = !value.flag;
  } else if (value.is(Value::Kind::number)) {
    value.text = "987654";
  } else if (value.items.empty()) {
    return false;
  } else if (value.is(Value::Kind::array) && draws.one_in(4)) {
    value.items.pop_back();
  } else {
    return change_somewhere(value.items[draws.below(value.items.size())], draws);
  }
  return true;
}

// Returns the number of different values that were accepted as patterns, and did not hold.
size_t check_round_trip(StateRun& run, NodeId node, Value& earlier, test::Draws& draws) {
  const Value state = run.printed(node);
  EXPECT_EQ(run.check(write_value_inline(state), node.value), "holds") << write_value_inline(state);
  size_t unmet = 0;
  for (size_t i = 0; i < state.keys.size(); ++i) {
    const auto pattern = [&](const Value& value) {
      return write_value_inline(Value::object().with(state.keys[i].name, value));
    };
    Value other = state.items[i];
    if (other.is(Value::Kind::string) && !earlier.items.empty()) {
      other = earlier.items[i];
      if (other.text == state.items[i].text) continue;
    } else if (!change_somewhere(other, draws)) {
      continue;
    }
    const std::string result = run.check(pattern(other), node.value);
    EXPECT_NE(result, "holds") << pattern(other) << " for " << pattern(state.items[i]);
    unmet += result.starts_with(state.keys[i].name) ? 1 : 0;
  }
  earlier = state;
  return unmet;
}

TEST(StatePattern, EveryPrintedFieldHoldsAndAChangedOneDoesNot) {
  const uint64_t seeds = test::is_thorough() ? 10 : 1;
  for (const char* name :
       {"raft/stale_leader", "raft/membership_single", "raft/snapshot_catch_up",
        "paxos/red_and_blue", "multi_paxos/reconfiguration", "two_phase_commit/blocked",
        "two_phase_commit/replicated_sites", "three_phase_commit/split_brain",
        "ring_store/siblings", "sharded_store/one_move", "mapreduce/lost_worker",
        "rdd/lost_partition"}) {
    for (uint64_t seed = 1; seed <= seeds; ++seed) {
      SCOPED_TRACE(std::string(name) + ", seed " + std::to_string(seed));
      StateRun run(test::load(test::scenario_path(name)), seed);
      test::Draws draws(seed);
      const std::vector<NodeId> servers = run.world().groups().servers();
      std::map<NodeId, Value> earlier;
      size_t unmet = 0;
      for (uint64_t gap = 2; gap < 400 && run.advance(1 + draws.below(gap)); gap += 1 + gap / 4) {
        const NodeId node = servers[draws.below(servers.size())];
        if (run.world().is_up(node)) unmet += check_round_trip(run, node, earlier[node], draws);
      }
      EXPECT_GT(unmet, 0U);
    }
  }
}

TEST(StatePattern, StatesRolesLogsAndComparisons) {
  StateRun run(story_of_three(
      "raft", std::string(R"({"fire": "election", "node": "n1"}, {"wait": "100ms"},)") + kTwoPuts));
  run.advance();
  const std::vector<std::pair<std::string, std::string>> cases{
      {R"({"role": "leader", "leader": "n1", "transfer_to": "none", "reads": "empty"})", "holds"},
      {R"({"self": "n1", "role": {"!=": "leader"}})", "role = leader, self = n1"},
      {R"({"log": {"term": [1, 1, 1, 1], "size": {">": 3, "<=": 4}}})", "holds"},
      {R"({"log": {"term": [1, 1, 1]}})", "log.term = [1 1 1 1]"},
      {R"({"log": {"size": {"<": 4}}})", "log.size = 4"},
      {R"({"log": {"contains": {"command": {"key": "x", "value": "red"}}}})", "holds"},
      {R"({"log": {"term": {"contains": 2}}})", "log.term = [1 1 1 1]"},
      {R"({"configuration": {"voters": ["n3", "n1", "n2"]}})", "holds"},
      {R"({"configuration": {"voters": ["n1", "n1", "n2"]}})", "configuration.voters = {n1 n2 n3}"},
      {R"({"progress": {"n2": {"match_index": 3}}})", "progress.n2.match_index = 4"},
      {R"({"election_timeout": {">=": "150ms", "<": "1s"}})", "holds"},
      {R"({"machine": {"values": {}}})", "machine.values.size = 2"},
      {R"({"machine": {"values": {"x": {">": 0}, "z": {"<": 9}}}})",
       "machine.values.x = red, machine.values.z = none"}};
  for (const auto& [pattern, result] : cases) EXPECT_EQ(run.check(pattern), result) << pattern;
  EXPECT_EQ(write_value_inline(*run.printed(NodeId(0)).at_pointer("/machine/values")),
            R"([["x", "red"], ["y", 5]])");
}

TEST(StatePattern, StatesAStoredValueInEveryStore) {
  struct Store {
    std::string protocol, before, after;
    uint32_t node = 0;
  };
  for (const Store& store :
       std::vector<Store>{{"raft", R"({"machine": {"values": )", "}}"},
                          {"multi_paxos", R"({"machine": {"values": )", "}}"},
                          {"2pc", R"({"site": {"values": )", "}}"},
                          {"3pc", R"({"site": {"values": )", "}}"},
                          {"sharded_store", R"({"transactions": {"site": {"values": )", "}}}", 1},
                          {"ring_store", R"({"store": )", "}"}}) {
    SCOPED_TRACE(store.protocol);
    StateRun run(story_of_three(store.protocol, kTwoPuts));
    const auto check = [&](const std::string& key, std::string value) {
      if (store.protocol == "ring_store" && value != "null")
        value = R"({"siblings": {"versions": {"value": [)" + value + "]}}}";
      return run.check(store.before + "{\"" + key + "\": " + value + "}" + store.after, store.node);
    };
    EXPECT_EQ(check("x", "null"), "holds");
    run.advance();
    EXPECT_EQ(check("x", R"("red")"), "holds");
    EXPECT_EQ(check("z", "null"), "holds");
    EXPECT_TRUE(check("z", "5").ends_with(".z = none"));
    for (const char* wrong : {"5", "null"})
      EXPECT_NE(check("x", wrong).find("red"), std::string::npos);
    EXPECT_TRUE(check("w", "5").starts_with("refused"));
  }
}

TEST(StatePattern, RefusesWhatCanNeverMatch) {
  const std::vector<std::array<std::string, 3>> cases{
      {"raft", R"({"rol": "leader"})", R"(did you mean "role"?)"},
      {"raft", R"({"role": "leeder"})", R"(did you mean "leader"?)"},
      {"raft", R"({"role": 2})", "1:10: /events/0/expect/state/role"},
      {"raft", R"({"role": {">": 1}})", "not a number"},
      {"raft", R"({"leader": 1})", "expected a node"},
      {"raft", R"({"leader": "n9"})", "n1 to n3"},
      {"raft", R"({"halted": "true"})", "true or false"},
      {"raft", R"({"current_term": -1})", "a whole number"},
      {"raft", R"({"current_term": null})", "a whole number"},
      {"raft", R"({"current_term": {"=>": 1}})", "unknown comparison"},
      {"raft", R"({"log": [{"trem": 1}]})", R"(did you mean "term"?)"},
      {"raft", R"({"log": [1, 1]})", "expected an object"},
      {"raft", R"({"log": {"term": 1}})", "expected a list"},
      {"raft", R"({"log": {"<=": 20}})", R"("size")"},
      {"raft", R"({"progress": {"n2": {"state": "prob"}}})", R"(did you mean "probe"?)"},
      {"raft", R"({"snapshot": {"machin": 1}})", R"(did you mean "machine"?)"},
      {"raft", R"({"values": {"x": 5}})", R"({"machine": {"values": ...}})"},
      {"raft", R"({"machine": {"values": {"x": "redd"}}})", R"(did you mean "red"?)"},
      {"raft", R"({"machine": {"values": {"0": 5}}})", "x, y, z"},
      {"raft", R"({"machine": {}})", "states nothing"},
      {"raft", "{}", "expected fields"},
      {"raft", R"("leader")", "expected fields"},
      {"multi_paxos", R"({"promised": "n1"})", "--state"},
      {"2pc", R"({"doubts": {"1": null}})", "--state"},
      {"ring_store", R"({"store": {"x": {"siblings": "red"}}})", "expected an object"}};
  for (const auto& [protocol, pattern, error] : cases) {
    const std::string result = StateRun(story_of_three(protocol, kTwoPuts)).check(pattern);
    EXPECT_TRUE(result.starts_with("refused") && result.find(error) != result.npos)
        << pattern << ": " << result;
  }
}

TEST(StatePattern, NeverRefusesWhatItCannotCheck) {
  StateRun run(story_of_three("raft", kTwoPuts));
  const std::string opaque = R"({"machine": {"application": {"count": 1}}})";
  EXPECT_EQ(run.check(opaque), "machine.application = none");
  run.use_never();
  EXPECT_NE(run.check(opaque).find("could pass by mistake"), std::string::npos);
  EXPECT_EQ(run.check(R"({"log": {"term": []}, "snapshot": null})"), "holds");
}

TEST(StatePattern, AppliesToTheServersThatHaveItsFields) {
  StateRun run(story_of_three("sharded_store", kTwoPuts));
  Reading reading;
  const auto condition = run.read(R"({"readings": []})", {}, reading);
  ASSERT_NE(condition, nullptr);
  EXPECT_FALSE(condition->applies_to(run.world(), NodeId(0)));
  EXPECT_TRUE(condition->applies_to(run.world(), NodeId(2)));
  EXPECT_TRUE(run.check(R"({"readings": []})", 0).starts_with("refused"));
  EXPECT_EQ(run.read(R"({"raedings": []})", {}, reading), nullptr);
  EXPECT_EQ(reading.problems().at(0).suggestion, R"(did you mean "readings"?)");
}

struct Branch {
  std::vector<Branch> children;
  BOOST_DESCRIBE_CLASS(Branch, (), (children), (), ())
};

struct Gardener {
  struct Config {};
  using Messages = std::variant<Branch>;
  Branch tree{std::vector<Branch>(2)};
  std::map<std::string, std::optional<int64_t>> heights{{"a \"b\"", -3}};
  BOOST_DESCRIBE_CLASS(Gardener, (), (tree, heights), (), ())

  Gardener(const Config& /*config*/, NodeId /*self*/) {}
  void on(const Branch& branch, NodeId /*from*/, Context<Gardener>& /*ctx*/) { tree = branch; }
};

TEST(StatePattern, NeedsNoCodeInAProtocolAndRefusesPrograms) {
  Protocol protocol;
  protocol.name = protocol.about = "garden";
  protocol.build = [](const ClusterPlan& plan) {
    std::vector<std::unique_ptr<NodeTable>> out;
    add_nodes<Gardener>(Gardener::Config{}, plan.servers, out);
    return out;
  };
  Registry registry, of_programs;
  registry.add(protocol);
  const Scenario scenario = load_scenario(R"({"protocol": "garden", "nodes": 1})", "s", registry);
  StateRun run(scenario, 1, registry);
  EXPECT_EQ(run.check(R"({"tree": {"children": {"children": [[], []]}}})"), "holds");
  EXPECT_EQ(run.check(R"({"heights": {"a \"b\"": {"<": -2}, "c": null}})"), "holds");
  EXPECT_TRUE(run.check(R"({"tree": {"children": [{"child": []}]}})").starts_with("refused"));

  protocol.runs_programs = true;
  of_programs.add(protocol);
  EXPECT_NE(StateRun(scenario, 1, of_programs).check(R"({"heights": {}})").find("program"),
            std::string::npos);
}

}  // namespace
}  // namespace ordain
