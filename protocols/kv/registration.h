// The workloads that every consensus protocol offers, for their registrations.
#pragma once

#include "protocols/kv/apps/application.h"
#include "protocols/kv/client_config.h"
#include "protocols/kv/mutants.h"
#include "sim/scenario/protocol.h"

namespace ordain::kv {

// What the plan's clients are to do.
ClientConfig client_config(const ClusterPlan& plan);

// Of a protocol that keeps registers in its own way: "kv" and "register", the same clients with
// other names for what they do; and the properties that need nothing but the clients' operations.
std::vector<WorkloadEntry> workloads();
std::vector<PropertyEntry> properties();

// Of a protocol whose clients send transactions, once each: "bank" and "kv", and what must hold.
std::vector<WorkloadEntry> transaction_workloads();
std::vector<PropertyEntry> transaction_properties();

// For clients whose authors write how an operation is sent and retried (<ordain/client.h>), and
// which therefore have no keys about that.
WorkloadEntry driven_registers(bool has_cas);
WorkloadEntry driven_transactions();
WorkloadEntry driven_calls();

// To a protocol that drives a StateMachine by a log it adds all that comes with one:
//   workloads   those two, "lock", "queue" and "bank", with transactions in "kv", and sessions that
//               may end
//   properties  the same, and what transactions, banks and locks promise
//   mutants     the bugs that can be planted in the machine, shown by scenarios/mutants/FOLDER
// `divergence` is the protocol's property for replicas whose states differ at the same place of the
// log.
void add_machine(Protocol& protocol, const std::string& folder,
                 const std::string& divergence = "state_machine_safety");

// Declares that servers report this fact, with the fields `client` and `sequence`, when they
// execute a command. A bank's history then needs no search. Call it after add_machine().
void declare_executed(Protocol& protocol, const FactType& fact);

// Of those mutants, the plan's: for the protocol's configuration, and StateMachine::apply().
MutantSet planted_mutants(const ClusterPlan& plan);

// A protocol with a log, whose settings are a Config, under another name and with a state machine
// of one's own in it: with_application<raft::Config>(*registry.find("raft"), "counter", Counter{}).
template <class Config, class Machine>
Protocol with_application(Protocol log, std::string name, Machine initial) {
  log.name = std::move(name);
  log.build = [build = log.build, initial](ClusterPlan plan) {
    auto config = std::make_shared<Config>(plan.config_as<Config>());
    config->application = Application(initial);
    plan.config = std::move(config);
    return build(plan);
  };
  return log;
}

}  // namespace ordain::kv
