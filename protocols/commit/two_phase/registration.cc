#include "protocols/commit/two_phase/registration.h"

#include "protocols/commit/incarnation_check.h"
#include "protocols/commit/registration.h"
#include "protocols/commit/two_phase/mutants.h"
#include "protocols/commit/two_phase/server.h"
#include "protocols/replicated/registration.h"
#include "sim/scenario/work_checks.h"

namespace ordain::two_phase {
namespace {

std::shared_ptr<const AnyTable> config_table() {
  Table<Config> table("two_phase_commit");
  table
      .field("presumption", &Config::presumption,
             "the outcome that the coordinator presumes for a transaction that is not in its log")
      .varies()
      .field("cooperative", &Config::cooperative,
             "cooperative termination: a participant in doubt also queries the other participants")
      .varies()
      .field("vote_timeout", &Config::vote_timeout, "how long a coordinator waits for all votes")
      .at_least(milliseconds(1))
      .varies(100, 300)
      .field("decision_timeout", &Config::decision_timeout,
             "how long a participant that voted yes waits for the decision before each inquiry")
      .at_least(milliseconds(1))
      .varies()
      .field("repeat", &Config::repeat,
             "the interval at which a decision is resent until it is acknowledged")
      .at_least(milliseconds(1))
      .varies();
  return commit::with_sites(table).share();
}

Config config_of(const ClusterPlan& plan) { return commit::config_of(plan, mutants()); }

std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  return commit::build<Server>(plan, mutants());
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol out = commit::family();
  out.name = "two_phase_commit";
  out.about =
      "Two-phase commit (2PC): atomic commit across sites. A coordinator collects the "
      "participants' votes and decides.";
  out.paper = "Gray, Notes on Data Base Operating Systems, 1978";
  out.config = config_table();
  out.cluster_settings = {"presumption", "deadlocks"};
  commit::add_incarnation_check(out);
  add_idle_check(out, commit::is_liveness_poll, CheckedWhen::on_request);
  add_response_check(out);
  out.mutants = mutant_entries(mutants(), "two_phase_commit");
  out.build = build;
  out.role_of = [](const NodeTable& table, uint32_t slot) -> std::string_view {
    const auto* server = state_as<Server>(table, slot);
    if (server == nullptr) return "";
    return commit::role_of_site(*server, !server->ballots.empty());
  };
  out.roles = {{"site", "two_phase_site"}};
  registry.add(std::move(out));
  registry.add(replicated::role<Server>(
      registry, "two_phase_site",
      "A two_phase_commit site whose log is replicated by a Raft group.", config_of));
}

}  // namespace ordain::two_phase
