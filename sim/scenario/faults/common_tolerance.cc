#include "sim/scenario/faults/common_tolerance.h"

#include "sim/base/quirks/simulator.h"

namespace ordain::default_swarm {
namespace {

uint32_t max_down_of(const Protocol& protocol, const ClusterPlan& plan, const Tolerance& own) {
  if (own.max_down) return *own.max_down;
  const uint32_t spare = plan.servers - std::min(protocol.quorum(plan), plan.servers);
  // A cluster that needs every server still has to survive a restart, unless a restarted server
  // needs the others to recover.
  if (spare == 0 && protocol.recovered == nullptr) return 1;
  const uint32_t usual = protocol.core ? spare : (plan.servers - 1) / 2;
  uint32_t most = usual;
  for (const ServerKind& kind : plan.kinds) {  // all that are down may be of this kind
    const auto size = static_cast<uint32_t>(kind.nodes.size());
    if (plan.kinds.size() > 1 && size > 1) most = std::min(most, std::max((size - 1) / 2, 1U));
  }
  return protocol.core || most < usual ? most : MaxDown::kMinority;
}

// Returns whether progress survives the loss of any `lost` servers; false if there are too many
// sets to try.
bool survives_loss(const Protocol& protocol, const ClusterPlan& plan, uint32_t lost) {
  constexpr uint32_t kMostSets = 2000;
  std::vector<uint8_t> healthy(plan.servers, 1);
  std::fill_n(healthy.begin(), lost, 0);
  for (uint32_t tried = 0; tried < kMostSets; ++tried) {
    std::vector<NodeId> set;
    for (uint32_t i = 0; i < plan.servers; ++i) {
      if (healthy[i] != 0) set.emplace_back(i);
    }
    if (!protocol.can_progress(plan, set)) return false;
    if (!std::next_permutation(healthy.begin(), healthy.end())) return true;
  }
  return false;
}

// Returns how many servers, at most a minority, may be lost permanently, whichever they are.
uint32_t spare_servers(const Protocol& protocol, const ClusterPlan& plan) {
  const uint32_t minority = (plan.servers - 1) / 2;
  const uint32_t most =
      std::min(minority, plan.servers - std::min(protocol.quorum(plan), plan.servers));
  uint32_t spare = protocol.can_progress ? 0 : most;
  while (spare < most && survives_loss(protocol, plan, spare + 1)) ++spare;
  return spare == minority ? MaxDown::kMinority : spare;
}

void restrict_to_plan(const Protocol& protocol, const ClusterPlan& plan, bool of_groups,
                      CommonTolerance& common) {
  Tolerance own = protocol.tolerates;
  if (protocol.adjust_tolerance) protocol.adjust_tolerance(plan, own);
  if (protocol.assumes_synchrony && protocol.assumes_synchrony(plan) &&
      !plan.rules().has(quirk::fixed_time_scale)) {  // these delay a message beyond any bound
    own.long_delays = own.pauses = own.slow_nodes = false;
  }
  if (protocol.runs_programs) {  // the user chooses their cluster and load
    own.client_pauses = own.client_crashes = own.workloads = own.cluster_sizes = false;
    own.settings = own.long_runs = own.buggify = false;
  }
  Tolerance& kinds = common.kinds;
  for (const Kind& kind : kKinds) kinds.*kind.tolerated &= own.*kind.tolerated;
  kinds.liveness_bound = std::max(kinds.liveness_bound, own.liveness_bound);
  kinds.diskless_client_crashes |= own.diskless_client_crashes;
  kinds.short_work |= own.short_work;
  if (of_groups) return;
  common.down.restrict_to(max_down_of(protocol, plan, own), plan.servers);
  if (own.bit_rot) common.damaged.restrict_to(spare_servers(protocol, plan), plan.servers);
}

}  // namespace

void CommonTolerance::restrict_to(const Scenario& scenario, const Registry& registry) {
  for (const ScenarioGroup& group : scenario.groups) {
    const Protocol& protocol = *registry.find(group.protocol);
    ClusterPlan plan = group.plan;
    restrict_to_plan(protocol, plan, group.of_groups, *this);
    for (const ServerConfig& own : group.server_configs) {
      plan.config = own.config;
      restrict_to_plan(protocol, plan, group.of_groups, *this);
    }
  }
  always_clients &= !scenario.nodes.clients().empty();
  kinds.bit_rot &= damaged.setting() > 0;
  if (scenario.tree.at_pointer("/disk/budget") == nullptr) return;
  // The scenario's own budget stays, and may be more than the configuration can spare.
  const uint32_t budget = scenario.disk.budget;
  kinds.bit_rot &= budget == DiskConfig::kMinority ? damaged.setting() == MaxDown::kMinority
                                                   : budget <= damaged.count();
}

bool CommonTolerance::covers(const CommonTolerance& other) const {
  for (const Kind& kind : kKinds) {
    if (other.kinds.*kind.tolerated && !(kinds.*kind.tolerated)) return false;
  }
  return down.count() >= other.down.count() &&
         (!other.kinds.bit_rot || damaged.count() >= other.damaged.count());
}

}  // namespace ordain::default_swarm
