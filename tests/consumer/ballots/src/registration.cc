#include "registration.h"

#include <ordain/property.h>

#include "nodes.h"

namespace app {
namespace {

struct OneWinner : ordain::Hears<OneWinner, Won> {
  static constexpr ordain::PropertyText kText{"one_winner", "at most one value wins a ballot"};

  void on(const Won& fact, const ordain::FactEvent& at, ordain::Report& report) {
    if (winners.emplace(fact.vote.ballot, fact.vote.value).first->second == fact.vote.value) return;
    report.violated(name(), "ballot " + std::to_string(fact.vote.ballot) + " has two winners", at);
  }

  std::map<uint64_t, int64_t> winners;  // by ballot
  BOOST_DESCRIBE_CLASS(OneWinner, (), (winners), (), ())
};

bool wins_are_durable(const ordain::NodeStates& nodes) {
  const auto disks = nodes.durable<Server>();
  for (const auto& [id, client] : nodes.running<Client>()) {
    size_t count = 0;
    for (const auto& disk : disks) count += disk.state.votes.values.count(client.won.ballot);
    if (client.won.ballot > 0 && count <= disks.size() / 2) return false;
  }
  return true;
}

Config config_of_clients(const ordain::ClusterPlan& plan) {
  Config config = plan.config_as<Config>();
  config.ballots = plan.operations / plan.clients;
  config.first_story_client = plan.servers + plan.clients - plan.story_clients;
  return config;
}

void add_mutants(ordain::Protocol& protocol) {
  ordain::add_mutant(protocol, Mutant::forgets_votes,
                     {.about = "a restarted server ignores its disk", .violates = "one_winner"});
  ordain::add_mutant(
      protocol, "answers_early", ordain::hasty<Answer>,
      {.about = "a server answers before its vote is durable", .violates = "wins_are_durable"});
  ordain::add_mutant(protocol, Mutant::fails_assertion,
                     {.about = "a server asserts that each ballot is new", .violates = "no_crash"});
  ordain::add_mutant(protocol, Mutant::ignores_votes,
                     {.about = "a client counts every answer as a vote", .violates = "one_winner"});
  ordain::add_mutant(protocol, Mutant::never_retries,
                     {.about = "a client asks only once", .violates = "operations_complete"});
}

}  // namespace

void register_protocol(ordain::Registry& registry) {
  ordain::Protocol protocol = ordain::make_protocol<Server>(
      "ballots", "Clients compete for numbered ballots.",
      ordain::Table<Config>("ballots")
          .field("retry", &Config::retry, "how long a client waits before it asks again")
          .at_least(ordain::milliseconds(1))
          .field("rejoins", &Config::rejoins, "whether a server reports that it has recovered"));
  ordain::add_clients<Client>(protocol, {"compete", "each client tries each ballot", nullptr},
                              config_of_clients);
  ordain::add_fact<Won>(protocol);
  ordain::add_fact<Rejoined>(protocol);
  protocol.declare_recovered<Rejoined>();

  ordain::add_property<OneWinner>(protocol);
  ordain::add_invariant(protocol, {"wins_are_durable", "a majority remembers a ballot that is won"},
                        wins_are_durable);
  ordain::add_history_check(protocol, "workload", "unique-ids");
  add_mutants(protocol);

  const auto read = [](ordain::ActionReader& in) { return Vote{7, in.value(in.argument())}; };
  ordain::add_action(protocol.actions, {.name = "claim",
                                        .about = "competes for ballot 7 with a value",
                                        .example = R"({"claim": 1, "expect": "ok"})",
                                        .read = read,
                                        .statuses = {"ok", "lost"}});
  registry.add(std::move(protocol));
}

}  // namespace app
