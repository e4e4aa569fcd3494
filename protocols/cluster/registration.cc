#include "protocols/cluster/registration.h"

#include <memory>
#include <utility>

#include "protocols/cluster/client.h"
#include "protocols/cluster/jobs/guest.h"
#include "protocols/cluster/properties.h"
#include "protocols/cluster/recovery/recovery_policy.h"
#include "protocols/cluster/server.h"
#include "protocols/cluster/setup.h"
#include "protocols/cluster/start_date.h"
#include "protocols/cluster/story_actions.h"
#include "sim/base/quirks/runner.h"
#include "sim/core/shared_boot.h"
#include "sim/program/bound_properties.h"
#include "sim/program/declared_invariant.h"

namespace ordain::cluster {
namespace {

// Both keys are read together, when the first of them is met.
Field declaration_field(const char* key, const char* about) {
  Field out;
  out.key = key;
  out.about = about;
  out.words = "object";
  out.schema = [](const Limits&) { return Value::object().with("type", Value::string("object")); };
  out.read = [](const At& at, void* config, const Limits&, Reading& reading) {
    auto& known = static_cast<ScenarioConfig*>(config)->declarations;
    if (!known) known = hosting::read_declarations(*at.parent, reading, hosting::Messages::unknown);
  };
  return out;
}

Field date_field() {
  Field out;
  out.key = "date";
  out.about = "the date at which a run begins, as in `2030-01-31T23:59:00Z`; by default 2025-06-15";
  out.words = "text";
  out.schema = [](const Limits&) { return Value::object().with("type", Value::string("string")); };
  out.read = [](const At& at, void* config, const Limits&, Reading& reading) {
    const std::optional<Duration> offset = offset_of_date(at.value.text);
    if (!offset) return reading.expected(at, kDateForm);
    static_cast<ScenarioConfig*>(config)->date_offset = *offset;
  };
  return out;
}

std::shared_ptr<const AnyTable> config_table() {
  return Table<ScenarioConfig>("cluster")
      .field("faults_end", &ScenarioConfig::faults_end,
             "the time up to which the clients' ORDAIN_TIME_LIMIT counts")
      .at_least(0)
      .field("recovery", &ScenarioConfig::recovery, "the time from healing to the final reads")
      .at_least(0)
      .field("shuffle_threads", &ScenarioConfig::shuffle_threads,
             "whether the seed orders and preempts a program's threads")
      .field("availability", &ScenarioConfig::availability,
             "the share of operations that must succeed")
      .field("seeds_per_boot", &ScenarioConfig::seeds_per_boot,
             "how many consecutive seeds have the same run until the clients start")
      .at_least(1)
      .field(declaration_field("facts", "the fields of the facts in the servers' logs"))
      .field(declaration_field("invariants", "the invariants on those facts, by name"))
      .field("leader_share", &ScenarioConfig::leader_share,
             "the share of faults on `any` server, and of random partitions, that choose a leader")
      .field("aim_from", &ScenarioConfig::aim_from,
             "the time from which the aimed search may add faults, whatever the rules' intervals")
      .at_least(0)
      .field(date_field())
      .field(
          "unprivileged", &ScenarioConfig::unprivileged,
          "whether a lone command runs as a user other than root; on unless root starts the test")
      .inlined(&ScenarioConfig::host, hosting::host_settings_table())
      .share();
}

struct ProgramClients {
  Duration start{};
};

std::shared_ptr<const AnyTable> clients_table() {
  return Table<ProgramClients>("cluster clients")
      .field("start", &ProgramClients::start, "the earliest time at which the clients start")
      .at_least(0)
      .share();
}

std::vector<std::string> names_of_servers(const Layout& layout, bool with_faults) {
  std::vector<std::string> out;
  for (const ServerLayout& server : layout.servers) {
    if (server.has_faults == with_faults) out.push_back(server.host.name);
  }
  return out;
}

std::vector<Problem> check_plan(const ClusterPlan& plan, const Layout& layout) {
  const size_t servers = names_of_servers(layout, true).size();
  if (layout.launcher && plan.servers != servers) {
    return {{"",
             "the scenario has " + std::to_string(plan.servers) +
                 " nodes, but the cluster file has " + std::to_string(servers),
             "",
             plan.story ? R"(remove "nodes", or use another cluster file)"
                        : "use the cluster file with which the scenario was saved"}};
  }
  if (std::vector<Problem> problems = check_story(plan, layout.has_job); !problems.empty())
    return problems;
  if (layout.has_job && plan.clients > 0)
    return {{"", "a job has no clients", "", "omit --concurrency, or use another cluster file"}};
  if (layout.job_reference && plan.config_as<ScenarioConfig>().date_offset != Duration{}) {
    return {{"", "a batch job cannot have a date, because its usual result has the default one", "",
             "omit --date"}};
  }
  if (plan.clients <= kMostHosts) return check_log_facts(plan, layout);
  return {{"", "there are too many clients", "at most " + std::to_string(kMostHosts), ""}};
}

std::vector<std::unique_ptr<NodeTable>> build_shared_machine(
    const std::shared_ptr<const HostConfig>& config) {
  std::vector<std::unique_ptr<NodeTable>> out;
  for (const ServerLayout* server : config->servers) {
    if (server == nullptr) {
      out.push_back(std::make_unique<TypedNodes<Setup>>(config, 1));
    } else if (server->is_job) {
      out.push_back(std::make_unique<TypedNodes<Server>>(config, 1));
    } else {
      out.push_back(std::make_unique<TypedNodes<Guest>>(config, 1));
    }
  }
  return out;
}

std::vector<std::unique_ptr<NodeTable>> build_hosts(const ClusterPlan& plan,
                                                    std::shared_ptr<const Layout> layout) {
  if (plan.rules().has(quirk::host_paths) && layout->for_older_engine) {
    layout = {layout, &layout->for_older_engine(plan.rules())};
  }
  const auto config = std::make_shared<HostConfig>(HostConfig{plan.config_as<ScenarioConfig>()});
  config->layout = layout;
  config->first_client = plan.servers;
  config->clients = plan.clients;
  config->has_story_clients = plan.story_clients > 0;
  if (const auto* clients = static_cast<const ProgramClients*>(plan.workload_config.get())) {
    config->clients_start = clients->start;
  }
  config->verify = plan.cold_start;
  config->host.rules = plan.rules();
  config->host.checks_assertions = plan.checks_assertions;
  const auto add_host = [&](HostEntry host, const ServerLayout* server) {
    config->hosts.push_back(std::move(host));
    config->servers.push_back(server);
  };
  const auto add_servers = [&](bool with_faults) {
    for (const ServerLayout& server : layout->servers) {
      if (server.has_faults == with_faults) add_host(server.host, &server);
    }
  };
  add_servers(true);
  for (uint32_t i = 0; i < plan.clients; ++i) {
    add_host({"c" + std::to_string(i + 1), kFirstClientAddress + i}, nullptr);
  }
  add_servers(false);
  add_host({std::string(kSetupHost), kSetupAddress}, nullptr);

  const auto exempt = static_cast<uint32_t>(names_of_servers(*layout, false).size());
  std::vector<std::unique_ptr<NodeTable>> out;
  if (layout->shares_machine) return build_shared_machine(config);
  out.push_back(std::make_unique<TypedNodes<Server>>(config, plan.servers));
  if (plan.clients > 0) out.push_back(std::make_unique<TypedNodes<Client>>(config, plan.clients));
  if (exempt > 0) out.push_back(std::make_unique<TypedNodes<Server>>(config, exempt));
  out.push_back(std::make_unique<TypedNodes<Setup>>(config, 1));
  return out;
}

std::string describe_fact(const FactEvent& event, const Layout& layout) {
  if (event.fact.is<ServerReady>()) return "is ready";
  if (layout.has_job) return describe_job_fact(event.fact, layout.job_reference.get());
  return event.fact.is<ClientsStarted>() ? "starts the clients" : "";
}

}  // namespace

Protocol protocol(Layout layout) {
  const auto shared = std::make_shared<const Layout>(std::move(layout));
  Protocol out;
  out.name = "cluster";
  out.about = "Real servers and their clients over TCP and UDP, named with --cluster.";
  out.config = std::make_shared<TableWithAdditions>(
      *config_table(), [shared](const ClusterPlan& plan) { return log_additions(plan, *shared); });
  out.workloads = {
      {"programs", "the cluster file's clients choose their own operations", clients_table()}};
  out.actions = story_actions();
  out.properties = cluster_properties(shared, names_of_servers(*shared, true));
  out.properties.push_back(hosting::assertion_property());
  out.facts = fact_types<ServerReady, ClientsStarted, ClientExited, RestartProgress,
                         SharedBootBegan, SharedBootEnded, ServerExited, ServerStable>();
  out.facts.push_back(&kFactType<MaintenanceStatus>);
  if (shared->has_job)
    out.facts.insert(out.facts.end(),
                     {&kFactType<JobEnded>, &kFactType<JobChecked>, &kFactType<WorkerWrites>});
  if (shared->is_lone_command) out.facts.push_back(&kFactType<CommandStaysBusy>);
  out.properties.push_back(
      maintenance_property(shared->procedures, names_of_servers(*shared, true)));
  out.maintenance = std::make_shared<const MaintenanceCatalog>(catalog_of(shared->procedures));
  out.max_servers = kMostHosts;
  out.core = [](const ClusterPlan& plan) { return plan.servers; };
  out.build = [shared](const ClusterPlan& plan) { return build_hosts(plan, shared); };
  out.check_config = [shared](const ClusterPlan& plan) { return check_plan(plan, *shared); };
  out.tell = [shared](const FactEvent& event) { return describe_fact(event, *shared); };
  out.cluster_settings = {"faults_end", "recovery",     "file_system",    "crash_points",
                          "stalls",     "availability", "seeds_per_boot", "facts",
                          "invariants", "leader_share", "aim_from",       "tear_unit",
                          "date",       "unprivileged"};
  out.shrinkable = {{"/faults_end", true}};
  out.prepare = [shared](const ClusterPlan&) -> std::vector<Problem> {
    if (shared->launcher) return {};
    return {{"", "this scenario's nodes are those of a cluster file, and none is named", "",
             "name the file with --cluster FILE"}};
  };
  out.tolerates.corruption = true;
  out.tolerates.liveness_bound = seconds(60);
  std::vector<std::string> services = names_of_servers(*shared, false);
  services.emplace_back(kSetupHost);
  out.naming = {true, std::move(services), names_of_servers(*shared, true)};
  out.naming.loses_power = true;
  out.runs_programs = true;
  out.clients_are_programs = true;
  out.run_policy = recovery_policy();
  out.history_check = [shared](const ClusterPlan& plan) {
    HistoryCheck how = shared->check;
    how.availability = plan.config_as<ScenarioConfig>().availability;
    return how.as_map().edn();
  };
  out.launcher = shared->launcher;
  hosting::support_bounds(
      {[](const ClusterPlan& plan) { return plan.config_as<ScenarioConfig>().host.bounds; }}, out);
  return out;
}

void register_protocol(Registry& registry) { registry.add(protocol({})); }

}  // namespace ordain::cluster
