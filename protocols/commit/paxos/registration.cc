#include "protocols/commit/paxos/registration.h"

#include "protocols/commit/incarnation_check.h"
#include "protocols/commit/paxos/facts.h"
#include "protocols/commit/paxos/mutants.h"
#include "protocols/commit/paxos/properties.h"
#include "protocols/commit/paxos/server.h"
#include "protocols/commit/paxos/tell.h"
#include "protocols/commit/registration.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"
#include "sim/scenario/quorum_check.h"

namespace ordain::paxos_commit {
namespace {

std::shared_ptr<const AnyTable> config_table() {
  Table<Config> table("paxos_commit");
  table
      .field(
          "faults", &Config::faults,
          "F: a transaction has 2F + 1 acceptors and tolerates F failures; 0 is two-phase commit")
      .field("vote_timeout", &Config::vote_timeout,
             "how long the coordinator waits for all votes before it starts a new ballot")
      .at_least(milliseconds(1))
      .varies(50, 300)
      .field("decision_timeout", &Config::decision_timeout,
             "how long a participant waits before it takes over as leader; each further "
             "participant waits half of this longer")
      .at_least(milliseconds(1))
      .field("repeat", &Config::repeat,
             "the interval at which Commit is resent until it is acknowledged")
      .at_least(milliseconds(1))
      .varies();
  return commit::with_sites(table).share();
}

const Config& config_of(const ClusterPlan& plan) { return plan.config_as<Config>(); }

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const uint32_t most = (plan.servers - 1) / 2;
  if (config_of(plan).faults <= most) return {};
  return {{"/faults", "there are too few sites for 2F + 1 acceptors",
           "at most " + std::to_string(most), ""}};
}

// Any of a transaction's acceptors may be missing, as long as F + 1 are left. What data the missing
// sites hold cannot be had; transactions that need it are answered, and aborted.
uint32_t core(const ClusterPlan& plan) { return plan.servers - config_of(plan).faults; }

uint32_t quorum_of(const ClusterPlan& plan) { return config_of(plan).quorum(); }

bool by_another(const Fact& fact) {
  const auto begun = fact.as<BallotBegun>();
  return begun.leader != begun.coordinator;
}
bool for_the_silent(const Fact& fact) { return !fact.as<Chosen>().silent.empty(); }

void add_own_properties(std::vector<PropertyEntry>& to) {
  add_properties(property_rows<uint32_t, OneValuePerInstance, PromisesKept>(), quorum_of, to);
  add_probes(
      {{"taken_over", "a participant took over as the leader of a transaction",
        &kFactType<BallotBegun>, by_another},
       {"decided_by_takeover", "a transaction was decided by a ballot above 0", &kFactType<Chosen>},
       {"aborted_for_the_silent",
        "a transaction aborted because no acceptor had a participant's vote", &kFactType<Chosen>,
        for_the_silent}},
      to);
}

std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  return commit::build<Server>(plan, mutants());
}

// Chosen does not have the leader's life, so it is left out.
struct TxnBallot {
  Txn txn;
  uint64_t round = 0;
  NodeId leader;
  friend auto operator<=>(const TxnBallot&, const TxnBallot&) = default;
  BOOST_DESCRIBE_CLASS(TxnBallot, (), (txn, round, leader), (), ())
};

// Round 0 belongs to the participants, and has neither a phase 1 nor a fact Chosen.
template <class F>
std::optional<TxnBallot> takeover_ballot(const F& fact) {
  if (fact.round == 0) return std::nullopt;
  return TxnBallot{fact.txn, fact.round, fact.leader};
}

template <class F>
RequiredQuorum acceptor_quorum(const F& /*fact*/, NodeId /*site*/, const ClusterPlan& plan) {
  return {quorum_of(plan), NodeBits::first(plan.servers)};
}

void add_fact_checks(Protocol& protocol) {
  add_quorum_check(protocol,
                   {.name = "proposed_by_promises",
                    .about = "a ballot above 0 is accepted only after a quorum has promised it",
                    .needs_simulator = true},
                   &takeover_ballot<Accepted>, &takeover_ballot<Promised>)
      .of(&acceptor_quorum<Accepted>);
  add_quorum_check(
      protocol,
      {.name = "chosen_by_quorum",
       .about = "a leader announces an outcome only after a quorum has accepted its ballot",
       .needs_simulator = true},
      &takeover_ballot<Chosen>, &takeover_ballot<Accepted>)
      .of(&acceptor_quorum<Chosen>);
  commit::add_incarnation_check(protocol);
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol out = commit::family(core);
  out.name = "paxos_commit";
  out.about =
      "Paxos Commit: non-blocking atomic commit. Acceptors reach consensus on each participant's "
      "vote, so a failed coordinator does not block a transaction.";
  out.paper = "Gray and Lamport, Consensus on Transaction Commit, 2006";
  out.config = config_table();
  out.cluster_settings = {"faults", "deadlocks"};
  add_own_properties(out.properties);
  add_fact_checks(out);
  out.mutants = mutant_entries(mutants(), "paxos_commit");
  for (const FactType* type : fact_types<BallotBegun, Promised, Accepted, Chosen>())
    out.facts.push_back(type);
  out.declare_reporters(ReportedBy::servers, fact_types<BallotBegun, Promised, Accepted, Chosen>());
  out.build = build;
  out.check_config = check_config;
  out.tell = tell;
  out.tolerates.bit_rot = true;
  registry.add(std::move(out));
}

}  // namespace ordain::paxos_commit
