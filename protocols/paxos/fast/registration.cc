#include "protocols/paxos/registration.h"

#include "protocols/paxos/ballot_check.h"
#include "protocols/paxos/client.h"
#include "protocols/paxos/facts.h"
#include "protocols/paxos/fast/server.h"
#include "protocols/paxos/properties/probes.h"
#include "protocols/paxos/proposal_summary.h"
#include "protocols/paxos/state_layout.h"
#include "protocols/paxos/tell.h"
#include "protocols/paxos/truth.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/mutants.h"
#include "sim/scenario/probes.h"

namespace ordain::fast_paxos {
namespace {

std::shared_ptr<const AnyTable> config_table() {
  return paxos::proposer_table<Config>("fast_paxos")
      .field("fast_quorum", &Config::fast_quorum,
             "size of a fast quorum; 0: the smallest that is safe with q1")
      .field("fast", &Config::fast,
             "whether the coordinator opens fast ballots, in which clients send values directly to "
             "the acceptors")
      .field("coordinated", &Config::coordinated,
             "whether a collision is resolved by coordinated recovery, without another phase 1")
      .varies()
      .field("teaching", &Config::teaching,
             "whether to allow non-intersecting quorums, to demonstrate the resulting violation")
      .field("alive", &Config::alive, "interval between heartbeats")
      .at_least(milliseconds(1))
      .field("suspect", &Config::suspect,
             "how long a server may send no heartbeat before it is suspected")
      .at_least(milliseconds(1))
      .field("patience", &Config::patience,
             "timeout after which a fast ballot falls back to a classic ballot")
      .at_least(milliseconds(1))
      .varies(30, 300)
      .field("query", &Config::query,
             "how often a learner polls until it has learned the chosen value")
      .at_least(milliseconds(1))
      .share();
}

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const Config config = paxos::config_of<Config>(plan);
  const paxos::Quorums quorums = config.quorums();
  const char* key = !quorums.intersect() ? (config.q1 != 0 ? "/q1" : "/q2") : "/fast_quorum";
  std::vector<Problem> out = paxos::quorum_problems(quorums, config.teaching, key);
  if (config.suspect <= config.alive) {
    out.push_back({"/suspect", "the suspicion timeout must be longer than the heartbeat interval",
                   "above " + format_duration(config.alive), ""});
  }
  return out;
}

std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  Config config = paxos::config_of<Config>(plan);
  config.mutants = planted_mutants(mutants(), plan);
  paxos::ClientConfig clients = paxos::client_config(plan);
  clients.asked = plan.servers;
  clients.asks_all = true;
  std::vector<std::unique_ptr<NodeTable>> out;
  add_nodes<Server>(std::move(config), plan.servers, out);
  add_nodes<paxos::Client>(std::move(clients), plan.clients, out);
  return out;
}

paxos::Setting setting_of(const ClusterPlan& plan) {
  return {plan.servers,
          plan.clients,
          plan.operations,
          plan.servers,
          paxos::planned_quorums<Config>(plan),
          plan.story_clients,
          plan.rules()};
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol fast;
  fast.name = "fast_paxos";
  fast.about =
      "Fast Paxos: clients send values directly to the acceptors, which saves one message delay.";
  fast.paper = "Lamport, Fast Paxos, 2006";
  fast.config = config_table();
  fast.cluster_settings = {"q1", "q2", "fast_quorum", "fast", "coordinated", "teaching"};
  fast.workloads = paxos::propose_workloads();
  paxos::add_propose_action(fast);
  fast.properties = paxos::property_entries(setting_of);
  paxos::add_ballot_check(fast);
  fast.truth = paxos::chosen_values<setting_of>;
  add_probes(paxos::fast_probes(), fast.properties);
  fast.mutants = mutant_entries(mutants(), "fast_paxos");
  fast.facts = fact_types<paxos::BallotBegun, paxos::Promised, paxos::Refused, paxos::Proposed,
                          paxos::Accepted, paxos::Collided, paxos::Learned, paxos::BackedOff,
                          paxos::Recovered, paxos::Halted>();
  fast.declare_reporters(ReportedBy::servers, fast.facts);
  fast.field_meanings = {{"key", FieldMeaning::key}};
  fast.max_servers = paxos::kMaxAcceptors;
  fast.core = paxos::larger_quorum<Config>;
  fast.build = build;
  fast.key_facts = fact_types<paxos::Learned, paxos::Collided, paxos::Proposed>();
  fast.check_config = check_config;
  fast.tell = paxos::tell;
  fast.state_layouts = {paxos::single_decree_layout()};
  fast.summary = [] {
    return std::make_unique<paxos::ProposalSummary>(paxos::planned_quorums<Config>);
  };
  fast.initial = 0;  // until a value is chosen
  fast.tolerates = Tolerance::everything();
  fast.tolerates.short_work = true;
  registry.add(std::move(fast));
}

}  // namespace ordain::fast_paxos
