#include "protocols/kv/registration.h"

#include <algorithm>

#include "protocols/kv/actions.h"
#include "protocols/kv/bank.h"
#include "protocols/kv/driver.h"
#include "protocols/kv/fencing.h"
#include "protocols/kv/linearizable.h"
#include "protocols/kv/operations_complete.h"
#include "sim/base/quirks/protocols.h"
#include "sim/base/quirks/simulator.h"
#include "sim/scenario/mutants.h"
#include "sim/scenario/properties.h"
#include "sim/scenario/swarm/disabled_timers.h"

namespace ordain::kv {
namespace {

using ClientTable = Table<ClientConfig>;

struct SharedClientTable final : ClientTable, DeclaresDisabledTimers {
  explicit SharedClientTable(const ClientTable& table) : ClientTable(table) {}
  std::vector<std::string_view> disabled_timers(const ClusterPlan& plan) const override {
    if (client_config(plan).keep_alive.ns > 0) return {};
    return {enum_name(ClientTimer::keep_alive)};
  }
};

std::shared_ptr<const AnyTable> share(const ClientTable& table) {
  return std::make_shared<const SharedClientTable>(table);
}

// Whether a client sends an operation again that was not answered. One without sessions must not:
// it could be carried out twice.
enum class Retries : uint8_t { no, yes };

ClientConfig defaults(Retries retries) {
  ClientConfig config;
  if (retries == Retries::yes) return config;
  config.attempts = 1;
  config.timeout = seconds(1);
  config.transactions = Ratio{1, 1};
  return config;
}

ClientTable& with_schedule(ClientTable& table) {
  return table
      .field("outstanding", &ClientConfig::outstanding,
             "number of concurrent operations per client")
      .at_least(1)
      .at_most(1000)
      .field("start", &ClientConfig::start,
             "when clients start; a client that is down at that time starts when it restarts")
      .no_time_scale()
      .at_least(Duration{})
      .range("think", &ClientConfig::think_low, &ClientConfig::think_high,
             "how long a client waits between operations")
      .no_time_scale()
      .at_least(Duration{});
}

ClientTable& with_pace(ClientTable& table, Retries retries = Retries::yes) {
  with_schedule(table)
      .field("timeout", &ClientConfig::timeout,
             retries == Retries::yes
                 ? "time after which a client retries an operation on another server"
                 : "time after which an operation is recorded as indeterminate")
      .at_least(microseconds(1));
  if (retries == Retries::no) {
    return table
        .field("liveness_keys", &ClientConfig::liveness_keys,
               "number of the workload's keys that must be readable after healing")
        .at_most(100);
  }
  return table
      .field("attempts", &ClientConfig::attempts,
             "number of attempts before an operation is recorded as indeterminate")
      .at_least(1)
      .field("backoff", &ClientConfig::backoff,
             "factor by which the timeout grows with each attempt, less a random jitter of up to "
             "half; 1: a constant timeout")
      .at_least(1)
      .at_most(10)
      .field("max_timeout", &ClientConfig::max_timeout, "upper bound on the timeout under backoff")
      .no_time_scale()
      .at_least(microseconds(1))
      .field("sticky", &ClientConfig::sticky,
             "whether an operation begins at the server that answered last; if not, c1 begins "
             "each at n1, c2 at n2, and so on")
      .field("liveness_requests", &ClientConfig::checks_liveness,
             "whether clients issue further requests after healing; without them, replicas must "
             "catch up by themselves");
}

ClientTable& with_functions(ClientTable& table, bool has_cas = true) {
  table.field("reads", &ClientConfig::reads, "fraction of operations that are reads");
  if (!has_cas) return table;
  return table.field("cas", &ClientConfig::cas,
                     "fraction of the other operations that are compare-and-set");
}

ClientTable& with_registers(ClientTable& table) { return with_pace(with_functions(table)); }

ClientTable& with_keys(ClientTable& table, const char* about) {
  return table.field("keys", &ClientConfig::keys, about).at_least(1).at_most(1'000'000);
}

ClientTable& with_transaction_keys(ClientTable& table) {
  return table
      .field("transaction_keys", &ClientConfig::transaction_keys,
             "maximum number of keys per transaction")
      .at_least(1)
      .at_most(Transaction::kMaxParts / 2);
}

ClientTable& with_transactions(ClientTable& table) {
  return with_transaction_keys(
      table.field("transactions", &ClientConfig::transactions,
                  "fraction of operations that are multi-key transactions"));
}

ClientTable& with_sessions(ClientTable& table) {
  return table
      .field("session_expiry", &ClientConfig::session_expiry,
             "idle time after which a session expires, by the leaders' clocks; 0: never")
      .at_least(Duration{})
      .field("max_sessions", &ClientConfig::max_sessions,
             "maximum number of sessions; the least recently used one is evicted; 0: no limit")
      .field("keep_alive", &ClientConfig::keep_alive,
             "interval between an idle client's keep-alives, if sessions expire; 0: never")
      .at_least(Duration{});
}

WorkloadEntry kv_workload(bool on_machine) {
  ClientTable table("kv");
  with_keys(with_registers(table), "number of keys");
  if (on_machine) with_sessions(with_transactions(table));
  return {"kv", "get, put and compare-and-set over a few keys", share(table), register_actions()};
}

WorkloadEntry register_workload(bool on_machine) {
  ClientTable table("register");
  with_registers(table);
  if (on_machine) with_sessions(table);
  return {"register", "read, write and compare-and-set of one register", share(table),
          register_actions()};
}

WorkloadEntry lock_workload() {
  ClientTable table("lock");
  table
      .field("reads", &ClientConfig::reads,
             "fraction of operations that read the resource that a lock protects")
      .field("writes", &ClientConfig::writes,
             "number of writes that a holder makes before it releases its lock")
      .field("lease", &ClientConfig::lease,
             "time after which an unreleased lock expires, by the leaders' clocks; 0: never")
      .at_least(Duration{});
  with_sessions(with_keys(with_pace(table), "number of locks"));
  return {"lock", "acquire a lock, write with its fencing token, and release it", share(table)};
}

WorkloadEntry queue_workload() {
  ClientTable table("queue");
  table.field("dequeues", &ClientConfig::reads, "fraction of operations that are dequeues");
  with_sessions(with_keys(with_pace(table), "number of queues"));
  return {"queue", "enqueue and dequeue on FIFO queues", share(table)};
}

WorkloadEntry bank_workload(Retries retries) {
  ClientTable table("bank", defaults(retries));
  table.field("audits", &ClientConfig::reads, "fraction of operations that read every account")
      .field("accounts", &ClientConfig::keys,
             "number of accounts; each starts with a balance of 100")
      .at_least(2)
      .at_most(Transaction::kMaxParts);
  if (retries == Retries::yes) with_sessions(table);
  with_pace(table, retries);
  return {"bank", "transfers between accounts, and audits of the total balance", share(table)};
}

WorkloadEntry transaction_workload(ClientTable& table) {
  with_transaction_keys(with_keys(table, "number of keys"));
  return {"kv", "transactions over a few keys, in which every written value is unique",
          share(table), transaction_actions()};
}

std::vector<MutantEntry> machine_mutants(const std::string& folder, const std::string& divergence) {
  std::vector<MutantEntry> out = mutant_entries(mutants(), folder);
  for (size_t i = 0; i < out.size(); ++i) {
    if (mutants()[i].planting.asked == Mutant::session_expiry_local) out[i].violates = divergence;
    out[i].refuse = [hidden_by = mutants()[i].hidden_by](const ClusterPlan& plan) {
      return std::string(hidden_by(client_config(plan), mutant_setting(plan)));
    };
  }
  return out;
}

// The commit protocols check liveness with transactions of their own, so healing does not hurry the
// workload. No response is required for a workload that may itself wait out the bound.
ClientConfig awaited_transactions(const ClusterPlan& plan) {
  constexpr Duration kLongestWait = seconds(10);
  ClientConfig config = client_config(plan);
  const Duration wait = std::max({config.timeout, config.think_high, config.start});
  if (config.checks_liveness && wait > kLongestWait) config.operations = 0;
  return config;
}

}  // namespace

std::vector<WorkloadEntry> workloads() { return {kv_workload(false), register_workload(false)}; }

std::vector<WorkloadEntry> transaction_workloads() {
  ClientTable table("kv", defaults(Retries::no));
  return {bank_workload(Retries::no), transaction_workload(with_pace(table, Retries::no))};
}

WorkloadEntry driven_registers(bool has_cas) {
  ClientConfig config;
  if (!has_cas) config.cas = Ratio{0, 1};
  ClientTable table("kv", config);
  with_keys(with_schedule(with_functions(table, has_cas)), "number of keys");
  if (has_cas)
    return {"kv", "get, put and compare-and-set over a few keys", share(table), register_actions()};
  WorkloadEntry out{"kv", "get and put over a few keys", share(table)};
  add_action(out.actions, put_action());
  add_action(out.actions, get_action());
  return out;
}

WorkloadEntry driven_transactions() {
  ClientConfig config;
  config.transactions = Ratio{1, 1};
  ClientTable table("kv", config);
  return transaction_workload(with_schedule(table));
}

WorkloadEntry driven_calls() {
  ClientTable table("calls");
  return {"calls", "the operations that the client draws", share(with_schedule(table))};
}

ClientConfig client_config(const ClusterPlan& plan) {
  ClientConfig config;
  if (plan.workload_config)
    config = *std::static_pointer_cast<const ClientConfig>(plan.workload_config);
  if (plan.workload == "register" || plan.workload == "lock") {
    config.read = Function::read;
    config.write = Function::write;
  }
  if (plan.workload == "register") config.keys = 1;
  if (plan.workload == "lock") config.service = Service::locks;
  if (plan.workload == "queue") config.service = Service::queues;
  if (plan.workload == "bank") config.service = Service::accounts;
  config.servers = plan.servers;
  for (const ServerKind& kind : plan.kinds) {
    if (kind.handles != nullptr && kind.handles(Payload::make(Request{})))
      config.targets.insert(config.targets.end(), kind.nodes.begin(), kind.nodes.end());
  }
  config.clients = plan.clients;
  config.operations = plan.operations;
  config.story_clients = plan.story_clients;
  config.keys = std::max(config.keys, static_cast<uint32_t>(story_key_count(plan)));
  config.checks_liveness &= !plan.rules().has(quirk::liveness_without_requests);
  config.checks_whole_service = !plan.rules().has(quirk::liveness_of_writes_and_reads);
  config.searches_bank_briefly = !plan.rules().has(quirk::long_bank_search);
  return config;
}

MutantSet planted_mutants(const ClusterPlan& plan) {
  return ordain::planted_mutants(mutants(), plan);
}

std::vector<PropertyEntry> properties() {
  std::vector<PropertyEntry> out;
  add_properties(property_rows<ClientConfig, OperationsComplete, Linearizable>(), client_config,
                 out);
  return out;
}

std::vector<PropertyEntry> transaction_properties() {
  std::vector<PropertyEntry> out;
  add_properties(property_rows<ClientConfig, OperationsComplete>(), awaited_transactions, out);
  add_properties(property_rows<ClientConfig, StrictSerializable, MoneyConserved>(), client_config,
                 out);
  return out;
}

void add_machine(Protocol& protocol, const std::string& folder, const std::string& divergence) {
  protocol.workloads = {kv_workload(true), register_workload(true), lock_workload(),
                        queue_workload(), bank_workload(Retries::yes)};
  for (PropertyEntry& entry : properties()) protocol.properties.push_back(std::move(entry));
  add_properties(property_rows<ClientConfig, StrictSerializable, MoneyConserved, MutualExclusion,
                               FencingMonotonic>(),
                 client_config, protocol.properties);
  for (MutantEntry& entry : machine_mutants(folder, divergence)) {
    protocol.mutants.push_back(std::move(entry));
  }
}

void declare_executed(Protocol& protocol, const FactType& fact) {
  for (PropertyEntry& entry : protocol.properties) {
    if (entry.name != Linearizable::kText.name) continue;
    entry.make = [&fact](const ClusterPlan& plan) {
      return detail::make_as<Property, Linearizable>(client_config(plan), &fact);
    };
  }
}

}  // namespace ordain::kv
