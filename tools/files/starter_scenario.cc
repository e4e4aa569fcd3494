#include "tools/files/starter_scenario.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/examples.h"
#include "sim/scenario/systems.h"
#include "tools/files/typed_command.h"

namespace ordain {
namespace {

uint32_t starter_servers(const Protocol& protocol) {
  constexpr uint32_t kServers = 3;
  const uint32_t with_one_liar = protocol.tolerates.byzantine.one_in + 1;
  return std::min(std::max({kServers, with_one_liar, protocol.min_servers}), protocol.max_servers);
}

// A store must keep a write through a crash. Any other protocol must work without its last server.
std::vector<std::string> starter_entries(const Protocol& protocol, const ActionList& actions) {
  std::string put, get;
  for (const auto& action : actions) {
    if (action->name == "put") put = action->example;
    if (action->name == "get") get = action->example;
  }
  if (put.empty() || get.empty()) {
    const std::string last = "n" + std::to_string(starter_servers(protocol));
    return {R"({"crash": ")" + last + R"("})", actions.front()->example};
  }
  if (protocol.has_leader()) return {put, R"({"crash": "leader"})", get};
  return {put, R"({"crash": "n1"})", R"({"restart": "n1"})", get};
}

}  // namespace

Value starter_scenario(const Protocol& protocol) {
  constexpr uint32_t kClients = 3;
  Value out = Value::object();
  out.set("name", Value::string(protocol.name));
  out.set("protocol", Value::string(protocol.name));
  out.set("nodes", Value::number(starter_servers(protocol)));
  if (!protocol.workloads.empty()) {
    out.set("clients", Value::object().with("count", Value::number(kClients)));
  }
  out.set("swarm", Value::string("default"));
  return out;
}

// Each entry gets its own line, because reports identify an entry by its line.
std::string starter_story(const Protocol& protocol) {
  const ActionList actions = all_actions(protocol);
  if (actions.empty()) return "";
  std::string out = "{\n";
  out += "  \"protocol\": " + write_value_inline(Value::string(protocol.name)) + ",\n";
  out += "  \"nodes\": " + std::to_string(starter_servers(protocol)) + ",\n";
  out += "  \"events\": [\n    " + join(starter_entries(protocol, actions), ",\n    ") + "\n  ]\n";
  return out + "}\n";
}

std::string scenario_guide(const Value& tree, const Registry& registry) {
  const Value* name = tree.find(tree.find("protocol") != nullptr ? "protocol" : "system");
  const Protocol* protocol =
      name != nullptr ? registry.find(protocol_called(registry, name->text)) : nullptr;
  if (protocol == nullptr || protocol->runs_programs || protocol->role_only) return "";
  std::string out = starter_story(*protocol);
  if (out.empty()) return out;
  out = "\nA valid story for " + name->text + ":\n" + out + "Other entries:\n";
  const ActionList actions = all_actions(*protocol);
  const std::vector<std::string> shown = starter_entries(*protocol, actions);
  for (const auto& action : actions) {
    if (!is_listed(action->example, shown)) out += "  " + action->example + "\n";
  }
  out += R"(  {"crash": "n2", "for": "1s"}
  {"partition": {"isolate": "n2"}, "for": "1s"}
  {"link": {"loss": "10%", "delay": "50ms"}, "for": "1s"}
  {"wait": "1s"}
)";
  if (std::any_of(actions.begin(), actions.end(),
                  [](const auto& each) { return each->name == "join"; }))
    out += "A server that joins counts in \"nodes\", so raise that number for it.\n";
  if (!protocol->facts.empty()) {
    std::vector<std::string> facts;
    for (const FactType* fact : protocol->facts) facts.emplace_back(fact->name);
    out += R"(Facts for {"expect": {"fact": NAME}}: )" + join(facts, ", ") + "\n";
  }
  for (const FactType* fact : protocol->facts) {
    if (fact->tag != protocol->leader.tag) continue;
    out += R"(The "leader" has reported )" + to_json(fact->name) +
           "; any other server is a \"follower\".\n";
  }
  if (protocol->config)
    out += R"(Settings go into "config", )" +
           with_example(*protocol->config, {}, "keys: " + join(protocol->config->keys(), ", ")) +
           "\n";
  return out + "`" + command_of("list") + shell_word(name->text) + "` has more.";
}

}  // namespace ordain
