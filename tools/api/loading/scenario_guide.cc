#include "tools/api/loading/scenario_guide.h"

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/systems.h"
#include "tools/api/loading/scenario_names.h"
#include "tools/api/loading/starter_scenario.h"
#include "tools/files/command_line.h"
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
     R"(A key's owners report "held" when they store it, and a run's key events name them. )"
     "The scenario hashing/methods counts the keys that move."},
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

constexpr const char* kCommonEntries = R"(  {"crash": "n2", "for": "1s"}
  {"partition": {"isolate": ["n1", "n2"]}}
  {"heal": "all"}
  {"slow": {"target": "n2", "service_time": "50ms"}, "for": "1s"}
  {"link": {"loss": "10%", "delay": "50ms"}, "for": "1s"}
  {"wait": "1s"}
)";

const Protocol* guided_protocol(const Value& tree, const Registry& registry) {
  const Value* name = tree.find(tree.find("protocol") != nullptr ? "protocol" : "system");
  const Protocol* protocol =
      name != nullptr ? registry.find(protocol_called(registry, name->text)) : nullptr;
  return protocol == nullptr || protocol->runs_programs || protocol->role_only ? nullptr : protocol;
}

const SystemExample* example_of(const Protocol& protocol) {
  for (const SystemExample& each : kSystemExamples) {
    if (is_listed(protocol.name, listed_words(each.protocols))) return &each;
  }
  return nullptr;
}

std::string example_story(const Protocol& protocol) {
  const SystemExample* example = example_of(protocol);
  if (example == nullptr) return starter_story(protocol);
  return R"({"protocol": )" + to_json(usual_name(protocol)) + R"(, "nodes": 4, "events": [)" +
         example->entries + "\n]}\n" + example->rules + "\n";
}

std::string bundled_lines(const Protocol& protocol, const Registry& registry) {
  const std::vector<std::string> names = scenarios_of_protocol(protocol.name);
  if (names.empty()) return "";
  const std::string path = usual_name(protocol) + "/NAME";
  return "Scenarios, as in `" + suggested_command(registry, "run", path).text() +
         "`: " + join(names, ", ") + "\nTo edit one, copy it: `" + command_of("validate") + path +
         " --print > copy.json`\n";
}

std::string workload_line(const Value& tree, const Protocol& protocol) {
  for (const char* key : {"events", "clients", "swarm", "groups"}) {
    if (tree.find(key) != nullptr) return "";
  }
  if (protocol.workloads.empty()) return "";
  return "A run without operations may be undecided: add \"events\", or \"clients\": 2.\n";
}

std::string fact_lines(const Protocol& protocol) {
  if (protocol.facts.empty()) return "";
  std::vector<std::string> names;
  std::string leader;
  for (const FactType* fact : protocol.facts) {
    names.emplace_back(fact->name);
    if (fact->tag != protocol.leader.tag) continue;
    leader = R"(The "leader" has reported )" + to_json(fact->name) +
             "; any other server is a \"follower\".\n";
  }
  return "A fault with \"when\" goes directly after the action that it interrupts.\n"
         "Later entries do not wait for that action; add a \"wait\" if they need its result.\n"
         "To expect a fact from earlier in the story, add \"since\": \"start\" to the entry.\n"
         R"("when", "expect" and "never" take {"fact": NAME}: )" +
         join(names, ", ") + "\n" + leader;
}

}  // namespace
}  // namespace guide_text

std::string scenario_guide(const Value& tree, const Registry& registry) {
  const Protocol* protocol = guide_text::guided_protocol(tree, registry);
  if (protocol == nullptr || all_actions(*protocol).empty()) return "";
  const std::string name = usual_name(*protocol), story = guide_text::example_story(*protocol);
  std::string out = guide_text::workload_line(tree, *protocol) + "A valid story for " + name +
                    ":\n" + story + "Other entries:\n";
  for (const auto& action : all_actions(*protocol)) {
    if (story.find("{" + to_json(action->name)) == std::string::npos)
      out += "  " + action->example + "\n";
  }
  out += guide_text::kCommonEntries + guide_text::fact_lines(*protocol);
  if (protocol->config)
    out += R"(Settings go into "config": )" + join(protocol->config->keys(), ", ") + "\n";
  out += guide_text::bundled_lines(*protocol, registry);
  return out + "`" + command_of("list") + shell_word(name) + "` has more.";
}

std::string system_guide(const Value& tree, const Registry& registry) {
  const Protocol* protocol = guide_text::guided_protocol(tree, registry);
  if (protocol == nullptr) return "";
  const std::string name = usual_name(*protocol);
  std::string out;
  if (protocol->config) out += "Keys for --set: " + join(protocol->config->keys(), ", ") + "\n";
  out += guide_text::bundled_lines(*protocol, registry);
  if (all_actions(*protocol).empty()) return out;
  std::vector<std::string> actions;
  for (const auto& action : all_actions(*protocol)) actions.push_back(action->name);
  out += "Timed faults and actions (" + join(actions, ", ") + ") go into a story: `" +
         command_of("new") + "story.json --story --protocol " + shell_word(name) + "`\n";
  const guide_text::SystemExample* example = guide_text::example_of(*protocol);
  return example != nullptr ? out + example->rules + "\n" : out;
}

}  // namespace ordain
