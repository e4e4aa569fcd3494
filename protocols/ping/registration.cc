#include "protocols/ping/registration.h"

#include "protocols/ping/properties.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/properties.h"

namespace ordain::ping {
namespace {

std::shared_ptr<const AnyTable> config_table() {
  return Table<Config>("ping")
      .range("retry", &Config::retry_low, &Config::retry_high,
             "how long a server waits before it pings unresponsive servers again")
      .at_least(microseconds(1))
      .varies(30, 300)
      .share();
}

uint32_t servers_of(const ClusterPlan& plan) { return plan.servers; }

std::vector<PropertyEntry> properties() {
  std::vector<PropertyEntry> out;
  add_properties(property_rows<uint32_t, AnswersArePrompted, SomeoneRetried, EveryoneIsHeard>(),
                 servers_of, out);
  return out;
}

std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  std::vector<std::unique_ptr<NodeTable>> out;
  add_nodes<Server>(std::static_pointer_cast<const Config>(plan.config), plan.servers, out);
  return out;
}

std::vector<Demand> demands(const ClusterPlan& plan) {
  constexpr uint64_t kMostPings = 2'000'000;
  const std::string servers = std::to_string(plan.servers) + " servers";
  return {{"pings", uint64_t{plan.servers} * plan.servers, kMostPings, servers + " x " + servers,
           "/nodes", "use fewer groups or smaller ones"}};
}

std::string tell(const FactEvent& event) {
  if (!event.fact.is<Heard>()) return "";
  const Heard heard = event.fact.as<Heard>();
  return "receives a pong from n" + std::to_string(heard.from.value + 1) + " for round " +
         std::to_string(heard.round);
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol ping;
  ping.name = "ping";
  ping.about = "Ping: each server pings every other server until it receives a pong.";
  ping.config = config_table();
  ping.properties = properties();
  ping.facts = fact_types<Sent, Heard>();
  ping.declare_reporters(ReportedBy::servers, ping.facts);
  ping.build = build;
  ping.demands = demands;
  ping.tell = tell;
  ping.tolerates = Tolerance::everything();
  registry.add(std::move(ping));
}

}  // namespace ordain::ping
