// Scenarios written without the manual: accepted spellings, and the examples in errors.
#include <gtest/gtest.h>

#include <algorithm>

#include "protocols/builtin.h"
#include "sim/scenario/examples.h"
#include "sim/scenario/fault_reader.h"
#include "sim/scenario/scenario.h"

namespace ordain {
namespace {

std::string sorted_text(const Value& value) {
  if (value.items.empty()) return write_value_inline(value);
  std::vector<std::string> parts;
  parts.reserve(value.items.size());
  for (size_t i = 0; i < value.items.size(); ++i) {
    parts.push_back((value.keys.empty() ? std::to_string(i) : value.keys[i].name) + ":" +
                    sorted_text(value.items[i]));
  }
  std::sort(parts.begin(), parts.end());
  return "(" + join(parts, " ") + ")";
}

Scenario load_guess(const std::string& members, const std::vector<std::string>& settings = {}) {
  return load_scenario("{" + members + "}", "some/guess.json", builtin_registry(), settings);
}

std::string in_raft(const std::string& members) {
  return R"("protocol": "raft", "nodes": 3, )" + members;
}
std::string in_fault(const std::string& members) {
  return in_raft(R"("faults": [{)" + members + "}]");
}

using GuessRows = std::vector<std::pair<std::string, std::string>>;

TEST(FirstGuesses, FaultsBecomeTheStandardForm) {
  const GuessRows rows{
      {R"("type": "crash", "node": "leader", "time": "1s", "duration": "2s")",
       R"("at": "1s", "crash": "leader", "for": "2s")"},
      {R"("at_ms": 50, "action": "isolate", "node": "n2")",
       R"("at": "50ms", "partition": {"isolate": "n2"})"},
      {R"("from": "1s", "to": "3s", "partition": [["n1"], ["n2"]])",
       R"("at": "1s", "for": "2s", "partition": {"groups": [["n1"], ["n2"]]})"},
      {R"("at": 0, "kind": "partition", "groups": [["n1"], ["n2"]])",
       R"("at": 0, "partition": {"groups": [["n1"], ["n2"]]})"},
      {R"("type": "loss", "rate": "30%", "start": "1s", "end": "4s")",
       R"("at": "1s", "for": "3s", "link": {"loss": "30%"})"},
      {R"("at": 0, "type": "drop", "from": "n1", "to": "n2")",
       R"("at": 0, "link": {"from": "n1", "to": "n2", "loss": "100%"})"},
      {R"("drop": "Request", "from": "n1")", R"("drop": {"message": "Request", "from": "n1"})"},
      {R"("every": "1s", "from": "2s", "latency": "9ms")",
       R"("every": "1s", "from": "2s", "link": {"delay": "9ms"})"},
      {R"("at": 0, "type": "clock", "node": "n1", "jump": "1s")",
       R"("at": 0, "clock": {"target": "n1", "jump": "1s"})"},
      {R"("when": "1s", "heal": true)", R"("at": "1s", "heal": "all")"},
      {R"("when": "elected", "recover": "n1")", R"("when": {"fact": "elected"}, "restart": "n1")"}};
  for (const auto& [guess, standard] : rows) {
    EXPECT_EQ(sorted_text(load_guess(in_fault(guess)).tree),
              sorted_text(load_guess(in_fault(standard)).tree));
  }
}

TEST(FirstGuesses, TopLevelKeysBecomeTheStandardForm) {
  const GuessRows rows{
      {R"("system": "Raft", "servers": 3, "duration_ms": 5000)",
       in_raft(R"("name": "guess", "duration": "5000ms")")},
      {in_raft(R"("clients": 2, "ops": 9, "pre_vote": true)"),
       in_raft(R"("clients": {"count": 2, "operations": 9}, "config": {"pre_vote": true})")},
      {in_raft(R"("workload": {"clients": 2}, "latency_ms": [1, 20])"),
       in_raft(R"("clients": {"count": 2}, "network": {"delay": ["1ms", "20ms"]})")},
      {R"("protocol": "2pc", "participants": 3, "transactions": 9)",
       R"("protocol": "two_phase_commit", "nodes": 3, "clients": {"operations": 9})"},
      {R"("protocol": "spark", "workers": 3)", R"("protocol": "rdd", "nodes": 4)"}};
  for (const auto& [guess, standard] : rows) {
    EXPECT_EQ(sorted_text(load_guess(guess).tree), sorted_text(load_guess(standard).tree));
  }
  EXPECT_EQ(load_guess(in_raft(R"("clients": 2)"), {"/clients/count=4"}).group().plan.clients, 4U);
  for (const std::string range : {R"(["1ms", "9ms"])", R"({"max": "9ms", "min": "1ms"})"}) {
    const Distribution delay = load_guess(in_raft(R"("delay": )" + range)).network.all.delay;
    EXPECT_EQ(write_value_inline(Codec<Distribution>::write(delay)),
              R"({"uniform": ["1ms", "9ms"]})");
  }
}

TEST(FirstGuesses, AmbiguousOrConflictingOnesAreRefused) {
  const GuessRows rows{
      {in_fault(R"("at": 0, "crash": 1)"), R"(such as "n1")"},
      {in_fault(R"("at": 0, "crash": "coordinator")"), R"("crash": "reporter")"},
      {in_fault(R"("at": 0, "time": "1s", "crash": "n1")"), R"(unknown key "time")"},
      {in_fault(R"("at": "2s", "until": "1s", "crash": "n1")"), R"(unknown key "until")"},
      {in_fault(R"("at": 0, "type": "pause", "crash": "n1")"), R"("type")"},
      {in_fault(R"("at": 0, "loss": "5%", "node": "n1")"), R"("link": {"from")"},
      {in_fault(R"("at": 0, "partition": ["n1", "n2"])"), R"({"isolate": )"},
      {in_raft(R"("loss": 0.1, "network": {"loss": 0.2})"), R"(unknown key "loss")"},
      {in_raft(R"("reads": "50%")"), R"(unknown key "reads")"},
      {in_raft(R"("delay": "1ms..5ms")"), "a range is a list"},
      {in_raft(R"("config": {"x": 1})"), R"(for example: {"election_timeout": [)"}};
  for (const auto& [guess, part] : rows) {
    try {
      load_guess(guess);
      ADD_FAILURE() << guess;
    } catch (const InputError& error) {
      EXPECT_NE(std::string(error.what()).find(part), std::string::npos) << error.what();
    }
  }
}

TEST(FirstGuesses, AnUnrelatedShortKeyIsNotSuggested) {
  const GuessRows rows{
      {"type", ""}, {"kind", ""}, {"fro", "from"}, {"kil", "kill"}, {"hael", "heal"}};
  for (const auto& [key, meant] : rows) {
    Reading reading;
    fault_table()->check_keys(At{Value::object().with(key, {})}, {}, reading);
    EXPECT_EQ(reading.problems().at(0).suggestion, meant.empty() ? "" : did_you_mean(key, {meant}));
  }
}

TEST(FirstGuesses, EachExampleLoads) {
  for (const ScenarioExample& example : scenario_examples()) {
    const std::string text(example.text), pointer(example.pointer);
    if (pointer.empty()) {
      EXPECT_NO_THROW(load_scenario(text, "x", builtin_registry())) << text;
      continue;
    }
    std::vector<std::string> settings{"/protocol=" + std::string(example.protocol)};
    if (pointer.starts_with("/faults/0/")) {
      settings.emplace_back(example.topic == "when" ? "/faults/-/crash=n1" : "/faults/-/at=1s");
    }
    settings.push_back(join({pointer, text}, "="));
    EXPECT_NO_THROW(load_guess(R"("nodes": 3)", settings)) << text;
  }
}

TEST(FirstGuesses, EachProtocolsExampleConfigurationLoads) {
  for (const Protocol& protocol : builtin_registry().protocols()) {
    if (!protocol.config || protocol.role_only || protocol.runs_programs) continue;
    const std::string shown = with_example(*protocol.config, {});
    EXPECT_NO_THROW(load_guess(R"("nodes": 3, "config": )" + shown.substr(shown.find('{')),
                               {"/protocol=" + protocol.name,
                                "/nodes=" + std::to_string(std::max(3U, protocol.min_servers))}))
        << protocol.name << shown;
  }
}

}  // namespace
}  // namespace ordain
