#include "tools/api/loading/starter_scenario.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/swarm/drawn_story.h"
#include "sim/scenario/systems.h"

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

// With one server more than the starter's, a cluster keeps its usual size when one leaves.
std::string action_swarm(const Protocol& protocol, const Registry& registry) {
  if (protocol.runs_programs) return "";
  for (const uint32_t servers : {starter_servers(protocol) + 1, starter_servers(protocol)}) {
    if (servers != starter_servers(protocol) && !protocol.tolerates.cluster_sizes) continue;
    Value cluster = Value::object()
                        .with("name", Value::string(usual_name(protocol) + "_actions"))
                        .with("protocol", Value::string(protocol.name))
                        .with("nodes", Value::number(servers));
    if (const auto swarm = swarm_of_actions(std::move(cluster), protocol, registry))
      return write_value(*swarm);
  }
  return "";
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

}  // namespace ordain
