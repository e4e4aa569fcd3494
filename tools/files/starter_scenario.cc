#include "tools/files/starter_scenario.h"

#include <algorithm>

namespace ordain {

Value starter_scenario(const Protocol& protocol) {
  constexpr uint32_t kServers = 3, kClients = 3;
  Value out = Value::object();
  out.set("name", Value::string(protocol.name));
  out.set("protocol", Value::string(protocol.name));
  out.set("nodes",
          Value::number(std::min(std::max(kServers, protocol.min_servers), protocol.max_servers)));
  if (!protocol.workloads.empty()) {
    out.set("clients", Value::object().with("count", Value::number(kClients)));
  }
  out.set("swarm", Value::string("default"));
  return out;
}

}  // namespace ordain
