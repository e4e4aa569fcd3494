#include "protocols/paxos/registration.h"

#include "protocols/paxos/properties/all.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"

namespace ordain::paxos {

std::vector<WorkloadEntry> propose_workloads() {
  static const auto table =
      Table<ClientConfig>("propose")
          .range("think", &ClientConfig::think_low, &ClientConfig::think_high,
                 "how long a client waits before each proposal")
          .at_least(Duration{})
          .field("timeout", &ClientConfig::timeout,
                 "time after which a client retries a proposal on another server")
          .at_least(microseconds(1))
          .field("attempts", &ClientConfig::attempts,
                 "number of attempts before a proposal is recorded as indeterminate")
          .at_least(1)
          .share();
  return {{"propose", "each proposal is a compare-and-set from 0 on a write-once register", table}};
}

ClientConfig client_config(const ClusterPlan& plan) {
  ClientConfig config;
  if (plan.workload_config) {
    config = *std::static_pointer_cast<const ClientConfig>(plan.workload_config);
  }
  config.servers = plan.servers;
  config.clients = plan.clients;
  config.operations = plan.operations;
  config.checks_liveness = !plan.rules().has(quirk::liveness_without_requests);
  return config;
}

std::vector<PropertyEntry> property_entries(Setting (*setting_of)(const ClusterPlan&)) {
  std::vector<PropertyEntry> out;
  add_properties(properties(), setting_of, out);
  add_probes(probes(), out);
  return out;
}

std::vector<Problem> quorum_problems(const Quorums& quorums, bool teaching, std::string key) {
  const QuorumProblem problem = problem_of(quorums);
  if (!problem.found()) return {};
  const bool too_large = quorums.q1 > quorums.acceptors || quorums.q2 > quorums.acceptors ||
                         quorums.fast > quorums.acceptors;
  if (teaching && !too_large) return {};
  return {{std::move(key), problem.what, problem.suggestion,
           too_large ? "" : "or set \"teaching\" to true to see the resulting violation"}};
}

void register_protocols(Registry& registry) {
  synod::register_protocol(registry);
  fast_paxos::register_protocol(registry);
  cas_paxos::register_protocol(registry);
}

}  // namespace ordain::paxos
