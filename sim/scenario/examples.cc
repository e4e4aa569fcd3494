#include "sim/scenario/examples.h"

#include <algorithm>
#include <array>

#include "sim/fault/comparison.h"
#include "sim/scenario/field_table.h"

namespace ordain {
namespace {

// Joins and moves are settings of these protocols, but users look for them among the faults.
constexpr std::string_view kRingExample =
    R"({"protocol": "ring_store", "nodes": 4, "clients": {"count": 2}, "config": {"tokens": 8, )"
    R"("members": ["n1", "n2", "n3"], "changes": [{"after": "1s", "join": "n4"}]}})";
constexpr std::string_view kShardsExample =
    R"({"protocol": "sharded_store", "nodes": 3, "clients": {"count": 2}, )"
    R"("config": {"shards": 4, "changes": [{"after": "1s", "ask": "move"}]}})";

constexpr std::string_view kDropExample =
    R"({"drop": {"message": "RequestVote", "from": "n1", "to": "n3"}})";

// The first match of a topic wins.
constexpr auto kScenarioExamples = std::to_array<ScenarioExample>({
    {"scenario", "mapreduce", "",
     R"({"protocol": "mapreduce", "nodes": 4, "inputs": {"text": {"text": "a b a"}}, )"
     R"("config": {"job": "word_count", "reduces": 2}})"},
    {"scenario", "rdd", "",
     R"({"protocol": "rdd", "nodes": 4, "inputs": {"data": {"text": "1\n2"}}, )"
     R"j("config": {"program": ["text(data).reduce(sum)"]}})j"},
    {"scenario", "placement", "",
     R"({"protocol": "placement", "nodes": 3, "config": {"tokens": 16, "members": ["n1", "n2"], )"
     R"("changes": [{"join": "n3"}]}})"},
    {"scenario", "ring_store", "", kRingExample},
    {"scenario", "sharded_store", "", kShardsExample},
    {"scenario", "", "",
     R"({"protocol": "raft", "nodes": 3, "clients": {"count": 2}, "network": {"loss": "5%"}, )"
     R"("faults": [{"at": "1s", "crash": "n1"}], "duration": "5s"})"},
    {"mapreduce", "", "/config", R"({"job": "word_count", "reduces": 2})", "mapreduce"},
    {"rdd", "", "/config",
     R"j({"program": ["text().flat_map(words).map(one).reduce_by_key(sum).collect()"]})j", "rdd"},
    {"inputs", "", "/inputs", R"({"data": {"text": "a b a"}})", "rdd"},
    {"workload", "", "/clients", R"({"count": 3, "operations": 100})"},
    {"network", "", "/network", R"({"delay": ["5ms", "20ms"], "loss": "5%"})"},
    {"link rule", "", "/network/links/-", R"({"from": "n1", "to": "n2", "loss": "50%"})"},
    {"distribution", "", "/network/delay", R"(["5ms", "20ms"])"},
    {"faults", "", "/faults", R"([{"at": "1s", "crash": "n1", "for": "500ms"}])"},
    {"fault", "message messages", "/faults/-", kDropExample},
    {"fault", "partition split", "/faults/-",
     R"({"at": "1s", "partition": {"groups": [["n1"], ["n2", "n3"]]}, "for": "2s"})"},
    {"fault", "slow straggler", "/faults/-",
     R"({"at": "1s", "slow": {"target": "n2", "service_time": "50ms"}, "for": "2s"})"},
    {"fault", "delay latency", "/faults/-",
     R"({"at": "1s", "link": {"to": "n2", "delay": "200ms"}, "for": "2s"})"},
    {"fault", "link drop loss", "/faults/-",
     R"({"at": "1s", "link": {"from": "n1", "to": "n2", "loss": "100%"}, "for": "2s"})"},
    {"fault", "clock skew clock_skew", "/faults/-",
     R"({"at": "1s", "clock": {"target": "n1", "jump": "200ms"}})"},
    {"fault", "join leave", "", kRingExample},
    {"fault", "move move_shard migrate shard", "", kShardsExample},
    {"fault", "every", "/faults/-", R"({"every": "1s", "crash": "any", "for": "500ms"})"},
    {"fault", "", "/faults/-", R"({"at": "1s", "crash": "n1", "for": "500ms"})"},
    {"coordinator", "", "/faults/-",
     R"({"when": {"fact": "votes_requested"}, "crash": "reporter", "for": "1s"})",
     "two_phase_commit"},
    {"partition", "groups", "/faults/0/partition", R"({"groups": [["n1"], ["n2", "n3"]]})"},
    {"partition", "leader", "/faults/0/partition", R"({"isolate": "leader"})"},
    {"partition", "", "/faults/0/partition", R"({"isolate": ["n1", "n2"]})"},
    {"when", "message sent received to", "/faults/0/when",
     R"({"sent": "RequestVote", "to": "n2"})"},
    {"ends", "", "/faults/0/hold", R"({"from": "n1", "to": "n2"})"},
    {"hold", "", "/faults/0/hold", R"({"message": "RequestVote", "from": "n1", "to": "n2"})"},
    {"drop", "", "/faults/0/drop", R"({"message": "RequestVote", "to": "n3", "first": 2})"},
    {"delay", "", "/faults/0/delay", R"({"message": "RequestVote", "by": "200ms"})"},
    {"duplicate", "", "/faults/0/duplicate", R"({"message": "RequestVote", "where": {"term": 2}})"},
    {"link change", "message type", "/faults/-", kDropExample},
    {"link change", "", "/faults/0/link", R"({"from": "n1", "to": "n2", "loss": "50%"})"},
    {"slow", "", "/faults/0/slow", R"({"target": "n2", "service_time": "50ms"})"},
    {"disk change", "", "/faults/0/disk", R"({"target": "n1", "latency": "50ms"})"},
    {"clock change", "", "/faults/0/clock", R"({"target": "n1", "jump": "200ms"})"},
    {"swarm", "", "/swarm", R"("default")"},
    {"expect", "", "/expect", R"({"verdict": "pass"})"},
});

// Returns whether one of the words is a key or a text in the value.
bool mentions_cue(const Value& value, std::string_view cues) {
  for (std::string_view rest = cues; !rest.empty();) {
    const std::string_view cue = rest.substr(0, rest.find(' '));
    if (value.text == cue || value.find(cue) != nullptr) return true;
    rest.remove_prefix(std::min(cue.size() + 1, rest.size()));
  }
  return std::any_of(value.items.begin(), value.items.end(),
                     [&](const Value& item) { return mentions_cue(item, cues); });
}

std::string listed_example(std::string_view topic, const Value& written) {
  for (const ScenarioExample& example : kScenarioExamples) {
    if (example.topic != topic) continue;
    if (example.cues.empty() || mentions_cue(written, example.cues)) {
      return std::string(example.text);
    }
  }
  return topic == "when" ? R"({"fact": NAME, "node": "n1"})" : "";  // no fact suits all protocols
}

// Leaves out defaults that only stand for "not set", which the table would refuse.
std::string example_of_defaults(const AnyTable& table) {
  Value out = Value::object();
  for (const Field& field : table.fields()) {
    if (field.required) return "";
    const Value& value = field.fallback;
    if (out.keys.size() == 2 || (value.text.empty() && value.items.empty())) continue;
    Reading trial;
    field.read(At{value}, table.fresh().get(), field.limits, trial);
    if (trial.clean()) out.set(field.key, value);
  }
  return out.keys.empty() ? "" : write_value_inline(out);
}

std::string example_before(const std::string& example, const std::string& list) {
  if (example.empty()) return list;
  return "for example: " + example + (list.empty() ? "" : "; " + list);
}

}  // namespace

std::span<const ScenarioExample> scenario_examples() { return kScenarioExamples; }

std::string with_example(std::string_view topic, const Value& written, const std::string& list) {
  return example_before(listed_example(topic, written), list);
}

std::string with_example(const AnyTable& table, const Value& written, const std::string& list) {
  const std::string listed = listed_example(table.name(), written);
  return example_before(listed.empty() ? example_of_defaults(table) : listed, list);
}

std::string with_comparison(const Value& written, const std::string& list) {
  const std::string sign = written.text.substr(0, written.text.find_first_not_of("<>!="));
  return comparison_named(sign) ? "a comparison is an object: {\"" + sign + "\": VALUE}" : list;
}

}  // namespace ordain
