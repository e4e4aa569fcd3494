#include "tools/api/loading/scenario_guide.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/systems.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/loading/starter_scenario.h"
#include "tools/files/typed_command.h"

namespace ordain {
namespace guide_text {
namespace {

// A system's typical experiment on four servers, and the rules that its entries do not reveal.
struct SystemExample {
  const char* protocols;
  const char* entries;
  const char* rules;
};

constexpr SystemExample kSystemExamples[] = {
    {"raft", R"(
    {"put": {"x": 1}},
    {"crash": "leader"},
    {"expect": {"fact": "elected"}},
    {"get": "x", "expect": 1},
    {"restart": "crashed"})",
     R"(A server that joins counts in "nodes".)"},
    {"paxos", R"(
    {"propose": "red", "to": "n1"},
    {"when": {"fact": "accepted", "nth": 3}, "crash": "n1"},
    {"propose": "blue", "to": "n2", "expect": "red"})",
     R"(It chooses one value. The protocol "multi_paxos" has a leader, and )"
     R"({"put": {"x": 1}}, {"get": "x"} and {"cas": {"x": [1, 2]}}.)"},
    {"two_phase_commit three_phase_commit", R"(
    {"vote_no": "n2"},
    {"transaction": {"write": {"x": 1, "y": 1}}, "expect": "aborted"},
    {"wait": "1s"},
    {"transaction": {"write": {"x": 2, "y": 2}}, "to": "n3"},
    {"when": {"fact": "voted", "nth": 2}, "crash": "n3"},
    {"expect": {"fact": "in_doubt"}},
    {"restart": "n3"})",
     R"("to" names the coordinator. The story's first key is on n1, the second on n2, and so on. )"
     "A server votes only if it has a key of the transaction."},
    {"ring_store", R"(
    {"put": {"x": 1}},
    {"join": "n4"},
    {"leave": "n1"},
    {"put": {"y": 2}},
    {"when": {"fact": "held", "where": {"key": "y"}}, "crash": "reporter"},
    {"wait": "2s"},
    {"get": "y", "expect": 2})",
     R"(A server that joins counts in "nodes", and three others must form the first ring. )"
     R"(A key's owners report "held" when they store it, and a run's key events name them.)"},
    {"sharded_store", R"(
    {"put": {"x": 1}},
    {"move": "x", "to": "n3"},
    {"join": "n4"},
    {"leave": "n3"},
    {"get": "x", "expect": 1})",
     "n1 is the controller, and cannot get a shard, join or leave. Each other server stands for "
     R"(one group, so its keys are unavailable while it is down. )"
     R"(A request in that time may get no response, so add a "wait" after a crash. )"
     R"(A server that joins counts in "nodes".)"},
    {"mapreduce", R"(
    {"submit": "word_count", "text": ["a b", "a"], "expect": {"a": 2}},
    {"when": {"fact": "map_completed"}, "crash": "n2"})",
     "n1 is the master, and the others are workers. A story submits one job."},
    {"rdd", R"j(
    {"submit": "w = text().flat_map(words).persist()", "text": ["a b", "a"]},
    {"submit": "w.count()", "expect": {"count": 3}},
    {"when": {"fact": "task_ended"}, "crash": "n2"},
    {"submit": "w.map(one).reduce_by_key(sum).collect()", "expect": {"a": 2}})j",
     "n1 is the driver, and the others are executors. A statement has no lambdas or arithmetic, "
     "but only the functions that `ordain list spark settings program` names. "
     R"("expect" takes no list, so count the elements with map(one).reduce_by_key(sum).)"}};

const Protocol* guided_protocol(const std::string& name, const Registry& registry) {
  const Protocol* protocol = registry.find(protocol_called(registry, name));
  return protocol == nullptr || protocol->runs_programs || protocol->role_only ? nullptr : protocol;
}

const SystemExample* example_of(const Protocol& protocol) {
  for (const SystemExample& each : kSystemExamples) {
    if (is_listed(protocol.name, listed_words(each.protocols))) return &each;
  }
  return nullptr;
}

std::string example_story(const Protocol& protocol, const std::string& name) {
  const SystemExample* example = example_of(protocol);
  if (example == nullptr) return starter_story(protocol);
  return R"({"protocol": )" + to_json(name) + R"(, "nodes": 4, "events": [)" + example->entries +
         "\n]}\n" + example->rules + "\n";
}

// Returns the text at the pointer if it is the argument of an action, or "".
std::string action_argument(const Value& tree, const std::string& pointer,
                            const Protocol& protocol) {
  const Value* value = tree.at_pointer(pointer);
  for (const auto& action : all_actions(protocol)) {
    if (value != nullptr && pointer.ends_with(pointer_step(action->name))) return value->text;
  }
  return "";
}

// Replaces the word only where it stands alone, so quoted input and paths stay as they are.
void replace_word(std::string& text, const std::string& word, const std::string& other) {
  for (size_t at = 0; (at = text.find(word, at)) != text.npos;) {
    const size_t end = at + word.size();
    const bool stands_alone = (at == 0 || text[at - 1] == ' ') &&
                              (end == text.size() || text.find_first_of(" :;`", end) == end);
    if (stands_alone) text.replace(at, word.size(), other);
    at = stands_alone ? at + other.size() : end;
  }
}

}  // namespace
}  // namespace guide_text

std::string system_in_file(const Value& tree) {
  const Value* name = tree.find(tree.find("protocol") != nullptr ? "protocol" : "system");
  return name != nullptr ? name->text : "";
}

std::string system_in_name(const std::string& word, const Registry& registry) {
  const std::string first = word.substr(0, word.find('/'));
  return may_be_scenario_name(word) && !protocol_called(registry, first).empty() ? first : "";
}

std::vector<Problem> with_system_name(std::vector<Problem> problems, const std::string& system,
                                      const Registry& registry) {
  const std::string protocol = protocol_called(registry, system);
  if (protocol.empty()) return problems;
  for (Problem& problem : problems) {
    for (std::string* text : {&problem.message, &problem.allowed, &problem.suggestion})
      guide_text::replace_word(*text, protocol, shell_word(system));
    const std::string key = R"({"protocol": )";  // of an example
    problem.allowed = replace_all(problem.allowed, key + to_json(protocol), key + to_json(system));
  }
  return problems;
}

std::string similar_scenario_guide(const std::string& word, const std::string& system,
                                   const Registry& registry) {
  const auto name = nearest(word, scenarios_of_protocol(protocol_called(registry, system)));
  if (!name) return "";
  return "A scenario has a similar name: `" + command_of("run") + shell_word(system + "/" + *name) +
         "`\n";
}

std::string list_guide(const std::string& system, const Registry& registry) {
  if (guide_text::guided_protocol(system, registry) == nullptr) return "";
  return "`" + command_of("list") + shell_word(system) +
         "` names the settings, actions, facts and scenarios.";
}

std::string scenario_guide(const Value& tree, const std::vector<Problem>& problems,
                           const Registry& registry) {
  const std::string system = system_in_file(tree);
  const Protocol* protocol = guide_text::guided_protocol(system, registry);
  if (protocol == nullptr || all_actions(*protocol).empty()) return "";
  std::string list;
  for (const Problem& problem : problems) {
    if (!problem.suggestion.empty() || !problem.option.empty()) continue;
    list = list_guide(system, registry);
    const std::string& place = problem.place;
    const std::string pointer = place.substr(std::min(place.find('/'), place.size()));
    if (!pointer.starts_with("/events")) continue;  // other keys' errors have their own examples
    const std::string argument = guide_text::action_argument(tree, pointer, *protocol);
    if (const std::string line = similar_scenario_guide(argument, system, registry); !line.empty())
      return line + list;
    return "A valid story for " + system + ":\n" + guide_text::example_story(*protocol, system) +
           list;
  }
  return list;
}

}  // namespace ordain
