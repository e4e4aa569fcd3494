#include "tests/guide/tickets/registration.h"

#include "protocols/replicated/registration.h"
#include "tests/guide/tickets/properties.h"

namespace ordain::tickets {
namespace {

const std::vector<MutantInfo<NoneAsked, Config>>& mutants() {
  static const std::vector<MutantInfo<NoneAsked, Config>> table = {
      {hasty<Ticket>, "tk.answers_early",
       "the server answers while its disk still writes the ticket", "drawn_once",
       "write-ahead logging", "a disk that takes time, and crashes"},
  };
  return table;
}

uint32_t servers_of(const ClusterPlan& plan) { return plan.servers; }

std::vector<PropertyEntry> properties() {
  std::vector<PropertyEntry> out;
  add_properties(property_rows<uint32_t, DrawnOnce>(), servers_of, out);
  add_probes({{"went_on", "the server came back and went on from its disk", &kFactType<Opened>,
               [](const Fact& fact) { return fact.as<Opened>().last > 0; }}},
             out);
  return out;
}

Config config_of(const ClusterPlan& plan) {
  Config config = plan.config_as<Config>();
  config.clients = plan.clients;
  config.operations = plan.operations;
  return config;
}

std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  const auto config = std::make_shared<const Config>(config_of(plan));
  std::vector<std::unique_ptr<NodeTable>> out;
  add_nodes<Server>(config, plan.servers, out);
  add_nodes<Client>(config, plan.clients, out);
  return out;
}

std::string tell(const FactEvent& event) {
  const Fact& fact = event.fact;
  if (fact.is<Drawn>()) return "draws ticket " + std::to_string(fact.as<Drawn>().ticket);
  return "opens; the last ticket was " + std::to_string(fact.as<Opened>().last);
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol tickets;
  tickets.name = "tickets";
  tickets.about = "A server hands out numbers, each of them once.";
  tickets.config = Table<Config>("tickets")
                       .field("retry", &Config::retry, "after which a client asks again")
                       .at_least(microseconds(1))
                       .share();
  tickets.workloads = {{"draw", "each client draws one ticket after another", nullptr}};
  tickets.properties = properties();
  tickets.mutants = mutant_entries(mutants(), "tickets");
  tickets.facts = fact_types<Opened, Drawn>();
  tickets.max_servers = 1;
  tickets.build = build;
  tickets.tell = tell;
  registry.add(std::move(tickets));
}

// The same server, over Raft: what it writes down, a group of servers agrees on.
void register_replicated(Registry& registry) {
  Protocol tickets = *registry.find("tickets");
  tickets.name = "replicated_tickets";
  tickets.about = "A server that cannot be lost hands out numbers, each of them once.";
  tickets.roles = {{"office", "ticket_office"}};
  registry.add(std::move(tickets));
  registry.add(replicated::role<Server>(
      registry, "ticket_office", "The server of replicated_tickets, as a group.", config_of));
}

}  // namespace ordain::tickets
