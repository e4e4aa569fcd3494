#include "protocols/commit/two_phase/registration.h"

#include "protocols/commit/registration.h"
#include "protocols/commit/two_phase/mutants.h"
#include "protocols/commit/two_phase/server.h"
#include "protocols/replicated/registration.h"

namespace ordain::two_phase {
namespace {

std::shared_ptr<const AnyTable> config_table() {
  Table<Config> table("two_phase_commit");
  table
      .field("presumption", &Config::presumption,
             "what a coordinator says of a transaction that it knows nothing of")
      .field("cooperative", &Config::cooperative,
             "whether a participant in doubt asks the other participants, too")
      .field("vote_timeout", &Config::vote_timeout, "how long a coordinator waits for all votes")
      .at_least(milliseconds(1))
      .field("decision_timeout", &Config::decision_timeout,
             "after which a participant that has voted yes is in doubt, and asks; and so on")
      .at_least(milliseconds(1))
      .field("repeat", &Config::repeat, "how often a decision is told until it is acknowledged")
      .at_least(milliseconds(1));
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
      "Two-phase commit: a coordinator asks all sites of a transaction for their votes, and "
      "decides.";
  out.paper = "Gray, Notes on Data Base Operating Systems, 1978";
  out.config = config_table();
  out.cluster_settings = {"presumption", "deadlocks"};
  out.mutants = mutant_entries(mutants(), "two_phase_commit");
  out.build = build;
  out.roles = {{"site", "two_phase_site"}};
  registry.add(std::move(out));
  registry.add(replicated::role<Server>(
      registry, "two_phase_site",
      "A site of two_phase_commit that is a group: what it writes down, Raft replicates.",
      config_of));
}

}  // namespace ordain::two_phase
