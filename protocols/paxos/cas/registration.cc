#include "protocols/kv/registration.h"

#include "protocols/kv/client.h"
#include "protocols/paxos/cas/properties.h"
#include "protocols/paxos/cas/server.h"
#include "protocols/paxos/cas/truth.h"
#include "protocols/paxos/quorum_summary.h"
#include "protocols/paxos/registration.h"
#include "protocols/paxos/tell.h"
#include "sim/base/quirks/protocols.h"
#include "sim/check/per_key.h"
#include "sim/core/told.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/mutants.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"
#include "sim/scenario/quorum_check.h"

namespace ordain::cas_paxos {
namespace {

std::shared_ptr<const AnyTable> config_table() {
  return paxos::proposer_table<Config>("cas_paxos")
      .field("one_round_trip", &Config::one_round_trip,
             "whether Accept also carries the Prepare of the proposer's next ballot")
      .varies()
      .share();
}

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const Config config = paxos::config_of<Config>(plan);
  return paxos::quorum_problems(config.quorums(), false, config.q1 != 0 ? "/q1" : "/q2");
}

const std::vector<MutantInfo<Mutant, Config>>& mutants() {
  static const std::vector<MutantInfo<Mutant, Config>> table = {
      {Mutant::first_state, "cp.first_state",
       "a proposer changes the state in the first Promise instead of the one with the highest "
       "ballot",
       "changes_latest", "CASPaxos: the highest ballot's state is the current one",
       "two proposers, and acceptors that miss a change", &needs_clients_of_two},
      {Mutant::local_read, "cp.local_read",
       "a server serves reads from its local state without running a ballot", "linearizable",
       "CASPaxos: a read applies the identity function", "a server that misses a change",
       &needs_clients_of_two},
      {Mutant::no_sessions, "cp.no_sessions", "a retried operation is applied twice",
       "linearizable", "Ongaro's thesis, Figure 6.2", "lost replies", &needs_clients_of_two},
      {Mutant::stale_cache, "cp.stale_cache",
       "a preempted proposer reuses its cached state and skips phase 1", "changes_latest",
       "CASPaxos: the cache is valid only until another proposer sends Prepare", "two proposers",
       &needs_clients_of_two},
  };
  return table;
}

std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  Config config = paxos::config_of<Config>(plan);
  config.mutants = planted_mutants(mutants(), plan);
  config.compacts_log = !plan.rules().has(quirk::logs_grow);
  std::vector<std::unique_ptr<NodeTable>> out;
  add_nodes<Server>(std::move(config), plan.servers, out);
  kv::ClientConfig clients = kv::client_config(plan);
  clients.checks_every_server = true;
  add_nodes<kv::Client>(clients, plan.clients, out);
  return out;
}

std::string tell_changed(const Changed& fact) {
  return "changes k" + std::to_string(fact.key) + " in ballot " + name_of(fact.ballot) +
         (fact.one_round_trip ? ", in one round trip: " : ": ") + names_of(fact.voters) +
         " accepted, " + std::to_string(fact.changes) +
         (fact.changes == 1 ? " operation" : " operations");
}

std::string tell(const FactEvent& event) {
  return told(
      event.fact, tell_changed,
      [](const Refused& fact) {
        return "rejects ballot " + name_of(fact.ballot) + " for k" + std::to_string(fact.key) +
               ": it has promised " + name_of(fact.promised);
      },
      [](const BackedOff& fact) {
        return "backs off on k" + std::to_string(fact.key) + " for " +
               paxos::format_back_off(fact.wait);
      },
      [](const Halted&) { return "halts: its persisted promise is unreadable"; });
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
  add_probes(
      {{"register_changed", "a change was accepted by a quorum", &kFactType<Changed>},
       {"changed_in_one_round_trip", "a change needed no phase 1", &kFactType<Changed>,
        one_round_trip},
       {"changes_combined", "several operations were batched into one change", &kFactType<Changed>,
        several},
       {"conflict", "an acceptor rejected a ballot", &kFactType<Refused>},
       {"server_recovered", "a server recovered from a crash", &kFactType<Recovered>},
       {"server_halted", "a server halted because its disk was unreadable", &kFactType<Halted>}},
      out);
  return out;
}

struct KeyBallot {
  uint64_t key = 0;
  Ballot ballot;
  friend auto operator<=>(const KeyBallot&, const KeyBallot&) = default;
  BOOST_DESCRIBE_CLASS(KeyBallot, (), (key, ballot), (), ())
};

template <class F>
KeyBallot key_ballot(const F& fact) {
  return {fact.key, fact.ballot};
}

void add_promise_check(Protocol& cas) {
  add_quorum_check(cas,
                   {.name = "proposed_by_promises",
                    .about = "a state is proposed only after a quorum has promised its ballot",
                    .needs_simulator = true},
                   &key_ballot<Proposed>, &key_ballot<Promised>)
      .of([](const Proposed& /*fact*/, NodeId /*proposer*/, const ClusterPlan& plan) {
        return RequiredQuorum{paxos::planned_quorums<Config>(plan).q1,
                              NodeBits::first(plan.servers)};
      });
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol cas;
  cas.name = "cas_paxos";
  cas.about =
      "CASPaxos: replicated registers, updated by applying a function to their state, with no log "
      "and no leader.";
  cas.paper = "Rystsov, CASPaxos: Replicated State Machines without logs, 2018";
  cas.config = config_table();
  cas.cluster_settings = {"q1", "q2"};
  cas.workloads = kv::workloads();
  cas.properties = property_entries();
  add_promise_check(cas);
  cas.truth = [](const ClusterPlan& plan, Statements&) -> TruthRule {
    return ChosenStates(paxos::planned_quorums<Config>(plan));
  };
  cas.mutants = mutant_entries(mutants(), "cas_paxos");
  cas.facts =
      fact_types<Promised, Refused, Proposed, Accepted, Changed, BackedOff, Recovered, Halted>();
  cas.declare_reporters(ReportedBy::servers, cas.facts);
  cas.field_meanings = {{"key", FieldMeaning::key}, {"state_hash", FieldMeaning::hash}};
  cas.max_servers = paxos::kMaxAcceptors;
  cas.core = paxos::larger_quorum<Config>;
  cas.build = build;
  cas.check_config = check_config;
  cas.tell = tell;
  cas.summary = [] {
    return std::make_unique<paxos::QuorumSummary>(paxos::planned_quorums<Config>);
  };
  cas.tolerates = Tolerance::everything();
  registry.add(std::move(cas));
}

}  // namespace ordain::cas_paxos
