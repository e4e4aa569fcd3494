#include "protocols/paxos/registration.h"

#include <set>

#include "protocols/paxos/ballot_check.h"
#include "protocols/paxos/facts.h"
#include "protocols/paxos/properties/all.h"
#include "protocols/paxos/quorum_summary.h"
#include "protocols/paxos/vote.h"
#include "sim/base/quirks/simulator.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/monotonic_check.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"

namespace ordain::paxos {

std::vector<WorkloadEntry> propose_workloads() {
  static const auto table =
      Table<ClientConfig>("propose")
          .range("think", &ClientConfig::think_low, &ClientConfig::think_high,
                 "how long a client waits before each proposal")
          .no_time_scale()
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

void add_propose_action(Protocol& protocol) {
  const auto read = [](ActionReader& in) {
    const size_t before = in.reading().count();
    const Value value = in.value(in.argument());
    if (value == kNoValue && in.reading().count() == before)
      in.expected(in.argument(), "a word, or a number other than 0");
    return value;
  };
  add_action(protocol.actions, {.name = "propose",
                                .about = "proposes a value, and returns the chosen one",
                                .example = R"({"propose": "red", "to": "n1", "expect": "red"})",
                                .read = read,
                                .returns = ActionReturns::values,
                                .interrupts = true,
                                .needs_new_value = true});
}

ClientConfig client_config(const ClusterPlan& plan) {
  ClientConfig config;
  if (plan.workload_config) {
    config = *std::static_pointer_cast<const ClientConfig>(plan.workload_config);
  }
  config.servers = plan.servers;
  config.clients = plan.clients;
  config.operations = plan.operations;
  config.story_clients = plan.story_clients;
  config.may_repeat_any = is_playground(plan);
  std::set<Value> proposed;
  for (const ActionCall& call : story_calls(plan)) {
    const Value value = call.as<Value>();
    if (!proposed.insert(value).second) config.repeated.push_back(value);
  }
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

std::string QuorumSummary::preface(const ClusterPlan& plan) const {
  const Quorums sizes = quorums_(plan);
  const bool are_all = sizes.acceptors == plan.servers;
  const bool is_flexible = sizes.q1 != sizes.q2 || sizes.q1 != majority_of(sizes.acceptors);
  if (are_all && !is_flexible) return "";
  std::vector<std::string> acceptors;
  for (uint32_t i = plan.servers - sizes.acceptors; i < plan.servers; ++i)
    acceptors.push_back(ordain::name_of(NodeId(i)));
  return (are_all ? "" : "The acceptors are only " + join(acceptors, ", ") + ". ") +
         (is_flexible ? "Flexible quorums replace majorities: a" : "A") + " ballot needs " +
         std::to_string(sizes.q1) + (sizes.q1 == 1 ? " promise" : " promises") + ", and then " +
         std::to_string(sizes.q2) + (sizes.q2 == 1 ? " accept" : " accepts") +
         (sizes.fast > 0 ? ", or " + std::to_string(sizes.fast) + " if it is fast." : ".");
}

void add_ballot_check(Protocol& protocol) {
  add_monotonic_check(protocol,
                      {.name = "ballot_increases",
                       .about = "a proposer never reuses a ballot, even across crashes (2.5)",
                       .needs_simulator = true},
                      &BallotBegun::ballot)
      .strictly();
}

}  // namespace ordain::paxos
