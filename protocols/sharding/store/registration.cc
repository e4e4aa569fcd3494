#include "protocols/sharding/store/registration.h"

#include "protocols/commit/incarnation_check.h"
#include "protocols/commit/registration.h"
#include "protocols/replicated/registration.h"
#include "protocols/sharding/registration.h"
#include "protocols/sharding/store/actions.h"
#include "protocols/sharding/store/client.h"
#include "protocols/sharding/store/controller.h"
#include "protocols/sharding/store/explain.h"
#include "protocols/sharding/store/operator.h"
#include "protocols/sharding/store/properties.h"
#include "protocols/sharding/store/server.h"
#include "protocols/sharding/store/state_layout.h"
#include "protocols/sharding/store/tell.h"
#include "protocols/sharding/store/truth.h"
#include "sim/base/quirks/protocols.h"
#include "sim/scenario/actions.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/monotonic_check.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"
#include "sim/scenario/quorum_check.h"
#include "sim/scenario/work_checks.h"

namespace ordain::sharded_store {
namespace {

std::shared_ptr<const Table<ChangeStep>> changes_table() {
  static const auto table =
      Table<ChangeStep>("change of shards")
          .field("ask", &ChangeStep::ask,
                 "whether a shard is moved, split, or merged with its predecessor; default: random "
                 "each time")
          .field("key", &ChangeStep::key,
                 "a key in the shard to move, or the boundary to split or merge at; default: "
                 "random each time")
          .field("to", &ChangeStep::to,
                 "the group that receives the shard, counted from 1; 0: random each time")
          .range("after", &ChangeStep::after_low, &ChangeStep::after_high,
                 "the delay after the previous change completes, or after the start")
          .no_time_scale()
          .at_least(Duration{})
          .field("times", &ChangeStep::times, "the number of repetitions; 0: unlimited")
          .field("attempts", &ChangeStep::attempts,
                 "the number of requests before the operator gives up")
          .at_least(1)
          .share();
  return table;
}

std::shared_ptr<const AnyTable> config_table() {
  Table<Config> table("sharded_store");
  table.field("shards", &Config::shards, "the initial number of shards; 0: one for each group")
      .at_most(1000)
      .field("balance", &Config::balance,
             "the interval between the groups' load reports, which move shards off a hot group; 0: "
             "no load balancing")
      .at_least(Duration{})
      .objects("changes", &Config::changes, changes_table(),
               "the shard changes that an operator node, numbered after the clients, requests from "
               "the controller in order; replaced by `events`, except for random schedules")
      .field("clock_error", static_cast<Duration Config::*>(&commit::SiteConfig::clock_error),
             "the bound on clock error (TrueTime's epsilon), which enables timestamps and "
             "lock-free snapshot reads; 0: disabled")
      .at_least(Duration{});
  // As time scales, these would change the runs of default swarms that do not set them.
  const auto add_timeout = [&](const char* key, Duration Config::*member, const char* about) {
    table.field(key, member, about).no_time_scale().at_least(milliseconds(1));
  };
  add_timeout("vote_timeout", &Config::vote_timeout, "how long a coordinator waits for all votes");
  add_timeout("decision_timeout", &Config::decision_timeout,
              "how long a participant that voted yes waits for the decision before each inquiry");
  add_timeout("repeat", &Config::repeat,
              "the interval at which a decision is resent until it is acknowledged");
  return commit::with_sites(table).share();
}

Config config_of(const ClusterPlan& plan) {
  Config config = plan.config_as<Config>();
  config.sites = plan.servers;
  config.rules = plan.rules();
  config.clients = plan.clients;
  config.client_timeout = kv::client_config(plan).timeout;
  config.keys = kv::client_config(plan).keys;
  if (plan.operations == 0 && story_key_count(plan) > 0) config.keys = story_key_count(plan);
  config.planted = planted_mutants(mutants(), plan);
  return config;
}

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const Config& config = plan.config_as<Config>();
  std::vector<Problem> problems = story_problems(plan);
  for (size_t i = 0; i < config.changes.size(); ++i) {
    if (config.changes[i].to < plan.servers) continue;
    problems.push_back(
        {"/changes/" + std::to_string(i) + "/to",
         "there are " + std::to_string(plan.servers - 1) + " groups besides the controller",
         "0 to " + std::to_string(plan.servers - 1), ""});
  }
  return problems;
}

// The controller, the groups, their clients, the operator.
std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  const auto config = std::make_shared<const Config>(config_of(plan));
  std::vector<std::unique_ptr<NodeTable>> out;
  add_nodes<Controller>(config, 1, out);
  add_nodes<Server>(config, config->groups(), out);
  add_nodes<Client>(ClientConfig{kv::client_config(plan), config->first_placement()}, plan.clients,
                    out);
  add_nodes<Operator>(config, config->changes.empty() && !config->story_changes ? 0 : 1, out);
  return out;
}

Setting setting_of(const ClusterPlan& plan) {
  return {plan.servers, plan.clients, plan.rules().has(quirk::moves_checked_on_arrival)};
}

bool moved(const Fact& fact) { return fact.as<ShardArrived>().writes > 0; }
bool astray(const Fact& fact) {
  return fact.as<commit::RolledBack>().reason == commit::Reason::moved;
}
bool with_clocks(const void* config) {
  return static_cast<const Config*>(config)->clock_error.ns > 0;
}
bool with_balance(const void* config) { return static_cast<const Config*>(config)->balance.ns > 0; }

// What is judged stands before what is only counted.
std::vector<PropertyEntry> with_own(std::vector<PropertyEntry> of_family) {
  std::vector<PropertyEntry> out;
  add_properties(property_rows<Setting, ConfigurationsMonotone, OneOwner, NoWriteLost, DoneOnce,
                               ShardsSettle, ExternalConsistency>(),
                 setting_of, out);
  for (PropertyEntry& entry : of_family) out.push_back(std::move(entry));
  add_probes(
      {{"shard_moved", "a non-empty shard moved to another group", &kFactType<ShardArrived>, moved},
       {"moved_amid_work", "a transaction was rolled back because its shard moved",
        &kFactType<commit::RolledBack>, astray},
       {"load_uneven", "a group had more than twice the load of another", &kFactType<LoadUneven>,
        nullptr, with_balance},
       {"timestamped", "a transaction got a timestamp", &kFactType<Timestamped>, nullptr,
        with_clocks}},
      out);
  return out;
}

bool is_periodic(const Payload& message) {
  return message.is<Load>() || commit::is_liveness_poll(message);
}

// A step that repeats without limit cannot complete.
std::string unfinished_change(const NodeStates& nodes, const ClusterPlan& plan) {
  const auto& changes = plan.config_as<Config>().changes;
  if (changes.empty()) return "";
  for (const auto& node : nodes.running<Operator>()) {
    if (node.state.step < changes.size() && changes[node.state.step].times != 0)
      return "the operator's change " + std::to_string(node.state.step + 1);
  }
  return "";
}

RequiredQuorum all_groups(const ConfigurationSettled& /*fact*/, NodeId controller,
                          const ClusterPlan& plan) {
  NodeBits groups = NodeBits::first(plan.servers);
  groups.remove(controller);
  return RequiredQuorum::all_of(groups);
}

void add_fact_checks(Protocol& protocol) {
  add_monotonic_check(
      protocol,
      {.name = "controller_monotonic",
       .about = "the controller never returns to an earlier configuration, even after a crash",
       .needs_simulator = true},
      &ConfigurationMade::number, &ConfigurationSettled::number);
  add_quorum_check(protocol,
                   {.name = "settled_by_groups",
                    .about = "a configuration is settled only after every group has adopted it",
                    .needs_simulator = true},
                   &ConfigurationSettled::number, &ConfigurationTakenUp::number)
      .of(all_groups);
  commit::add_incarnation_check(protocol);
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol out = commit::family();
  out.name = "sharded_store";
  out.about =
      "A Spanner-style sharded store with distributed transactions. Shards migrate between groups "
      "while transactions run.";
  out.paper = "Corbett et al., Spanner: Google's Globally-Distributed Database, 2012";
  out.config = config_table();
  out.shrinkable = {{"/changes", true}};
  out.properties = with_own(std::move(out.properties));
  add_fact_checks(out);
  out.truth = [](const ClusterPlan& plan, Statements& initial) -> TruthRule {
    return KeyOwners(config_of(plan).first_placement(), plan.servers, initial);
  };
  add_admin_check(out, unfinished_change, CheckedWhen::on_request);
  add_idle_check(out, is_periodic, CheckedWhen::on_request);
  add_response_check(out);
  out.mutants = mutant_entries(mutants(), "sharded_store");
  for (const FactType* type :
       fact_types<commit::KeyWritten, ConfigurationMade, ConfigurationSettled, LoadUneven,
                  ConfigurationTakenUp, ShardLeft, ShardArrived, Timestamped, Forwarded>())
    out.facts.push_back(type);
  add_operator_actions(out);
  out.declare_reporters(ReportedBy::first_server,
                        fact_types<ConfigurationMade, ConfigurationSettled, LoadUneven>());
  out.declare_reporters(ReportedBy::other_servers,
                        fact_types<commit::WorkBegan, commit::VotesRequested, commit::Voted,
                                   commit::Decided, commit::KeyWritten, ConfigurationTakenUp,
                                   ShardLeft, ShardArrived, Timestamped, Forwarded>());
  out.field_meanings = {
      {"key", FieldMeaning::key}, {"first", FieldMeaning::key}, {"end", FieldMeaning::key}};
  out.min_servers = 2;
  out.build = build;
  out.key_facts = fact_types<ShardArrived, ConfigurationMade, commit::Decided, ShardLeft,
                             LoadUneven, commit::Halted>();
  out.role_of = [](const NodeTable& table, uint32_t slot) -> std::string_view {
    if (state_as<Controller>(table, slot) != nullptr) return "controller";
    const auto* server = state_as<Server>(table, slot);
    if (server == nullptr) return "";
    if (server->transactions.log.halted) return "halted";
    return server->open ? "moving a shard" : "shard server";
  };
  out.check_config = check_config;
  out.scripted_steps.judge = sharding::scripted_changes<Config>;
  out.leading_roles = {"controller"};
  out.tell = tell;
  out.explain = explain;
  out.state_layouts = {server_layout()};
  out.roles = {{"controller", "sharded_store_controller", 1}, {"shard", "sharded_store_shard"}};
  out.adjust_tolerance = [](const ClusterPlan& plan, Tolerance& tolerance) {
    if (with_clocks(plan.config.get())) tolerance.clock_skew = tolerance.clock_drift = false;
  };
  registry.add(std::move(out));
  registry.add(replicated::role<Controller>(
      registry, "sharded_store_controller",
      "A sharded_store controller whose log is replicated by a Raft group.", config_of));
  registry.add(replicated::role<Server>(
      registry, "sharded_store_shard",
      "A sharded_store shard server whose log is replicated by a Raft group.", config_of));
}

}  // namespace ordain::sharded_store
