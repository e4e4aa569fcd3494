#include "tests/guide/tickets/registration.h"

#include <ordain/bundled.h>

#include "tests/guide/tickets/properties.h"

namespace ordain::tickets {
namespace {

Config config_of(const ClusterPlan& plan) {
  Config config = plan.config_as<Config>();
  config.clients = plan.clients;
  config.operations = plan.operations;
  return config;
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol tickets =
      make_protocol<Server>("tickets", "A server hands out numbers, each of them once.",
                            Table<Config>("tickets")
                                .field("retry", &Config::retry, "after which a client asks again")
                                .at_least(microseconds(1)));
  tickets.max_servers = 1;
  add_clients<Client>(tickets, {"draw", "each client draws one ticket after another", nullptr},
                      config_of);
  add_property<DrawnOnce>(tickets);
  add_probes({{"went_on", "the server came back and went on from its disk", &kFactType<Opened>,
               [](const Fact& fact) { return fact.as<Opened>().last > 0; }}},
             tickets.properties);
  add_fact(tickets, [](const Opened& opened) {
    return "opens; the last ticket was " + std::to_string(opened.last);
  });
  add_fact(tickets,
           [](const Drawn& drawn) { return "draws ticket " + std::to_string(drawn.ticket); });
  add_mutant(tickets, "answers_early", hasty<Ticket>,
             {.about = "the server answers while its disk still writes the ticket",
              .violates = "drawn_once"});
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
