#include "protocols/kv/registration.h"

#include "protocols/kv/client.h"
#include "protocols/paxos/cas/properties.h"
#include "protocols/paxos/cas/server.h"
#include "protocols/paxos/registration.h"
#include "sim/check/per_key.h"
#include "sim/core/told.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/mutants.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"

namespace ordain::cas_paxos {
namespace {

std::shared_ptr<const AnyTable> config_table() {
  return paxos::proposer_table<Config>("cas_paxos")
      .field("one_round_trip", &Config::one_round_trip,
             "whether a change brings phase 1 of its proposer's next one with it")
      .share();
}

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const Config config = paxos::config_of<Config>(plan);
  return paxos::quorum_problems(config.quorums(), false, config.q1 != 0 ? "/q1" : "/q2");
}

const std::vector<MutantInfo<Mutant, Config>>& mutants() {
  static const std::vector<MutantInfo<Mutant, Config>> table = {
      {Mutant::first_state, "cp.first_state",
       "a proposer changes the state that the first promise reports, not the newest one",
       "changes_latest", "CASPaxos: the highest ballot's state is the current one",
       "two proposers, and acceptors that miss a change", &needs_clients_of_two},
      {Mutant::local_read, "cp.local_read",
       "a read is answered from the server's own slot, without a ballot", "linearizable",
       "CASPaxos: a read is the identity change", "a server that misses a change",
       &needs_clients_of_two},
      {Mutant::no_sessions, "cp.no_sessions", "an operation that comes again is executed again",
       "linearizable", "Ongaro's thesis, Figure 6.2", "lost replies", &needs_clients_of_two},
      {Mutant::stale_cache, "cp.stale_cache",
       "after a refusal a proposer goes on from the state that it knows, without phase 1",
       "changes_latest", "CASPaxos: the cache holds only while nobody else prepares",
       "two proposers", &needs_clients_of_two},
  };
  return table;
}

std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  Config config = paxos::config_of<Config>(plan);
  config.mutants = planted_mutants(mutants(), plan);
  std::vector<std::unique_ptr<NodeTable>> out;
  add_nodes<Server>(std::move(config), plan.servers, out);
  add_nodes<kv::Client>(kv::client_config(plan), plan.clients, out);
  return out;
}

std::string tell_changed(const Changed& fact) {
  return "has changed k" + std::to_string(fact.key) + " in ballot " + name_of(fact.ballot) +
         (fact.one_round_trip ? ", in one round trip: " : ": ") + names_of(fact.voters) +
         " accepted, " + std::to_string(fact.changes) +
         (fact.changes == 1 ? " operation" : " operations");
}

std::string tell(const FactEvent& event) {
  return told(
      event.fact, tell_changed,
      [](const Refused& fact) {
        return "refuses ballot " + name_of(fact.ballot) + " of k" + std::to_string(fact.key) +
               ": it has promised " + name_of(fact.promised);
      },
      [](const BackedOff& fact) {
        return "backs off from k" + std::to_string(fact.key) + " for " + format_duration(fact.wait);
      },
      [](const Halted&) { return "cannot read what it had promised, and stops for good"; });
}

bool one_round_trip(const Fact& fact) { return fact.as<Changed>().one_round_trip; }
bool several(const Fact& fact) { return fact.as<Changed>().changes > 1; }

std::vector<PropertyEntry> property_entries() {
  std::vector<PropertyEntry> out;
  add_properties(property_rows<paxos::Quorums, PerKey<Promises::Monotonic>,
                               PerKey<Promises::NothingAcceptedBelow>, PerKey<OneStatePerBallot>,
                               PerKey<ChangesLatest>, PerKey<ChangedImpliesChosen>>(),
                 paxos::planned_quorums<Config>, out);
  for (PropertyEntry& shared : kv::properties()) out.push_back(std::move(shared));
  add_probes({{"register_changed", "a change was accepted by a quorum", &kFactType<Changed>},
              {"changed_in_one_round_trip", "a change needed no phase 1", &kFactType<Changed>,
               one_round_trip},
              {"changes_combined", "several operations went into one change", &kFactType<Changed>,
               several},
              {"conflict", "an acceptor refused a ballot", &kFactType<Refused>},
              {"server_recovered", "a server came back after a crash", &kFactType<Recovered>},
              {"server_halted", "a server stopped at an unreadable disk", &kFactType<Halted>}},
             out);
  return out;
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol cas;
  cas.name = "cas_paxos";
  cas.about =
      "CASPaxos: registers that are changed by functions of their state, without log and leader.";
  cas.paper = "Rystsov, CASPaxos: Replicated State Machines without logs, 2018";
  cas.config = config_table();
  cas.cluster_settings = {"q1", "q2"};
  cas.workloads = kv::workloads();
  cas.properties = property_entries();
  cas.mutants = mutant_entries(mutants(), "cas_paxos");
  cas.facts =
      fact_types<Promised, Refused, Proposed, Accepted, Changed, BackedOff, Recovered, Halted>();
  cas.max_servers = paxos::kMaxAcceptors;
  cas.core = paxos::larger_quorum<Config>;
  cas.build = build;
  cas.check_config = check_config;
  cas.tell = tell;
  registry.add(std::move(cas));
}

}  // namespace ordain::cas_paxos
