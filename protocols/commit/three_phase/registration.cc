#include "protocols/commit/three_phase/registration.h"

#include "protocols/commit/incarnation_check.h"
#include "protocols/commit/registration.h"
#include "protocols/commit/three_phase/explain.h"
#include "protocols/commit/three_phase/facts.h"
#include "protocols/commit/three_phase/mutants.h"
#include "protocols/commit/three_phase/non_blocking.h"
#include "protocols/commit/three_phase/server.h"
#include "protocols/commit/three_phase/tell.h"
#include "protocols/commit/three_phase/truth.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"
#include "sim/scenario/quorum_check.h"
#include "sim/scenario/work_checks.h"

namespace ordain::three_phase {
namespace {

std::shared_ptr<const AnyTable> config_table() {
  Table<Config> table("three_phase_commit");
  table
      .field("termination", &Config::termination,
             "which sites the termination protocol needs: all that it can reach, even if "
             "only one, or a quorum, which is more than half of the transaction's sites")
      .field("timeout", &Config::timeout,
             "how long a site waits for a reply; with `all`, it must exceed the longest round trip")
      .at_least(milliseconds(1));
  return commit::with_sites(table).share();
}

Termination termination_of(const ClusterPlan& plan) { return plan.config_as<Config>().termination; }

bool committed(const Fact& fact) { return fact.as<Terminated>().outcome == Outcome::commit; }
bool aborted(const Fact& fact) { return fact.as<Terminated>().outcome == Outcome::abort; }
bool by_all(const void* config) {
  return static_cast<const Config*>(config)->termination == Termination::all;
}
bool by_quorum(const void* config) { return !by_all(config); }

// What is judged stands before what is only counted.
std::vector<PropertyEntry> with_own(std::vector<PropertyEntry> of_family) {
  std::vector<PropertyEntry> out;
  add_properties(property_rows<Termination, NonBlocking>(), termination_of, out);
  for (PropertyEntry& entry : of_family) out.push_back(std::move(entry));
  add_probes({{"took_over", "a site took over as backup coordinator", &kFactType<TookOver>},
              {"terminated_commit", "the termination protocol committed a transaction",
               &kFactType<Terminated>, committed},
              {"terminated_abort", "the termination protocol aborted a transaction",
               &kFactType<Terminated>, aborted},
              {"pre_aborted", "a site entered the pre-abort state", &kFactType<PreAborted>, nullptr,
               by_quorum},
              {"total_failure", "all sites of a transaction had crashed", &kFactType<TotalFailure>,
               nullptr, by_all}},
             out);
  return out;
}

std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  return commit::build<Server>(plan, mutants());
}

std::optional<commit::Txn> yes_vote(const commit::Voted& fact) {
  return fact.vote == commit::Vote::no ? std::nullopt : std::optional(fact.txn);
}

std::optional<commit::Txn> commit_decision(const commit::Decided& fact) {
  return fact.outcome == Outcome::commit ? std::optional(fact.txn) : std::nullopt;
}

// Without a quorum, a coordinator commits even if every other site is silent.
std::optional<RequiredQuorum> precommit_quorum(const commit::VotesRequested& fact, NodeId /*site*/,
                                               const ClusterPlan& plan) {
  if (termination_of(plan) == Termination::all) return std::nullopt;
  return RequiredQuorum::majority_of(fact.participants);
}

void add_fact_checks(Protocol& protocol) {
  add_quorum_check(protocol,
                   {.name = "precommit_validity",
                    .about = "a site pre-commits only after all participants have voted yes",
                    .needs_simulator = true},
                   &PreCommitted::txn, yes_vote)
      .of(
          [](const commit::VotesRequested& fact) {
            return RequiredQuorum::all_of(fact.participants);
          },
          &commit::VotesRequested::txn);
  add_quorum_check(
      protocol,
      {.name = "precommit_quorum",
       .about = "with quorum termination, a commit needs a majority of pre-committed participants",
       .needs_simulator = true},
      commit_decision, &PreCommitted::txn)
      .of(precommit_quorum, &commit::VotesRequested::txn);
  commit::add_incarnation_check(protocol);
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol out = commit::family();
  out.name = "three_phase_commit";
  out.about =
      "Three-phase commit (3PC): atomic commit that does not block on crashes. A pre-commit phase "
      "lets the surviving sites finish a transaction without its coordinator.";
  out.paper = "Skeen, Nonblocking Commit Protocols, 1981";
  out.config = config_table();
  out.cluster_settings = {"termination", "deadlocks"};
  out.properties = with_own(std::move(out.properties));
  add_fact_checks(out);
  out.truth = termination_unblocks;
  add_idle_check(out, commit::is_liveness_poll, CheckedWhen::on_request);
  add_response_check(out);
  out.mutants = mutant_entries(mutants(), "three_phase_commit");
  for (const FactType* type :
       fact_types<PreCommitted, PreAborted, TookOver, Terminated, TotalFailure>())
    out.facts.push_back(type);
  out.declare_reporters(ReportedBy::servers,
                        fact_types<PreCommitted, PreAborted, TookOver, Terminated, TotalFailure>());
  out.tell = tell;
  out.explain = explain;
  out.build = build;
  out.key_facts =
      fact_types<commit::Decided, TookOver, Terminated, TotalFailure, commit::VotesRequested,
                 PreCommitted, commit::InDoubt, commit::DoubtEnded, commit::Voted>();
  out.role_of = [](const NodeTable& table, uint32_t slot) -> std::string_view {
    const auto* server = state_as<Server>(table, slot);
    if (server == nullptr) return "";
    return commit::role_of_site(*server, !server->leads.empty());
  };
  // Without a quorum, termination takes a silent site for a crashed one.
  out.assumes_synchrony = [](const ClusterPlan& plan) {
    return termination_of(plan) == Termination::all;
  };
  out.adjust_tolerance = [](const ClusterPlan& plan, Tolerance& tolerance) {
    if (termination_of(plan) != Termination::all) return;
    tolerance = {.loss = false,
                 .long_delays = false,
                 .partitions = false,
                 .pauses = false,
                 .torn_writes = true,
                 .max_down = MaxDown::kUnlimited};
  };
  registry.add(std::move(out));
}

}  // namespace ordain::three_phase
