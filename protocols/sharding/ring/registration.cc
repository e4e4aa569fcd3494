#include "protocols/sharding/ring/registration.h"

#include <algorithm>

#include "protocols/kv/operations_complete.h"
#include "protocols/sharding/registration.h"
#include "protocols/sharding/ring/actions.h"
#include "protocols/sharding/ring/client.h"
#include "protocols/sharding/ring/explain.h"
#include "protocols/sharding/ring/operator.h"
#include "protocols/sharding/ring/properties/available.h"
#include "protocols/sharding/ring/properties/reads.h"
#include "protocols/sharding/ring/properties/replicas.h"
#include "protocols/sharding/ring/server.h"
#include "protocols/sharding/ring/state_layout.h"
#include "protocols/sharding/ring/tell.h"
#include "sim/base/quirks/protocols.h"
#include "sim/base/quirks/simulator.h"
#include "sim/core/declared_numbers.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/codec_model.h"
#include "sim/scenario/monotonic_check.h"
#include "sim/scenario/mutants.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"
#include "sim/scenario/quorum_check.h"
#include "sim/scenario/work_checks.h"

namespace ordain::ring_store {
namespace {

std::shared_ptr<const AnyTable> config_table() {
  return Table<Config>("ring_store")
      .field("n", &Config::n, "N: the number of replicas of each key")
      .at_least(1)
      .at_most(NodeBits::kMost)
      .field("r", &Config::r, "R: the number of replicas that must respond to a read")
      .at_least(1)
      .field("w", &Config::w, "W: the number of replicas that must acknowledge a write")
      .at_least(1)
      .field("sloppy", &Config::sloppy,
             "whether healthy servers substitute for unavailable owners (sloppy quorum, hinted "
             "handoff)")
      .field("teaching", &Config::teaching,
             "whether to allow strict quorums that need not overlap (r + w <= n)")
      .field("tokens", &Config::tokens, "tokens (virtual nodes) per server")
      .at_least(1)
      .at_most(1000)
      .varies_among("[1, 4]")
      .field("members", &Config::members,
             "the servers that are on the ring at the start. Default: all servers")
      .objects(
          "changes", &Config::changes, sharding::change_table(),
          "the servers that join and leave, step by step; an operator node, numbered after "
          "the clients, requests each change; replaced by `events`, except for random schedules")
      .field("gossip", &Config::gossip, "the gossip interval")
      .at_least(milliseconds(1))
      .field("suspect_after", &Config::suspect_after,
             "how long a server may be unresponsive before it is suspected")
      .at_least(milliseconds(1))
      .field("handoff", &Config::handoff,
             "the interval between attempts to hand off hinted replicas")
      .at_least(milliseconds(1))
      .varies(30, 300)
      .field("anti_entropy", &Config::anti_entropy,
             "the anti-entropy interval: how often a server compares Merkle trees with a peer")
      .at_least(milliseconds(1))
      .varies(100, 300)
      .field("patience", &Config::patience,
             "how long a coordinator waits for all replies before read repair")
      .at_least(milliseconds(1))
      .field("room", &Config::room,
             "the maximum number of concurrent client operations on a server, which rejects "
             "further ones; 0: unlimited")
      .field("max_outage", &Config::max_outage,
             "the longest time without a reply while operations are pending (property "
             "`available`); 0: no limit")
      .no_time_scale()
      .at_least(Duration{})
      .share();
}

// As the properties know it: without planted bugs.
Config config_of(const ClusterPlan& plan) {
  Config config = plan.config_as<Config>();
  config.servers = plan.servers;
  config.compacts_log = !plan.rules().has(quirk::logs_grow);
  return config;
}

ClientConfig client_config(const ClusterPlan& plan) {
  ClientConfig config;
  if (plan.workload_config)
    config = *std::static_pointer_cast<const ClientConfig>(plan.workload_config);
  config.servers = plan.servers;
  config.clients = plan.clients;
  config.story_clients = plan.story_clients;
  config.operations = plan.operations;
  config.checks_liveness = !plan.rules().has(quirk::liveness_without_requests);
  config.checks_retries = !plan.rules().has(quirk::liveness_of_writes_and_reads);
  return config;
}

// What the shared goal of all clients needs to know of these.
kv::ClientConfig shares(const ClusterPlan& plan) {
  kv::ClientConfig out;
  out.servers = plan.servers;
  out.clients = plan.clients;
  out.story_clients = plan.story_clients;
  out.operations = plan.operations;
  return out;
}

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const Config config = config_of(plan);
  std::vector<Problem> problems =
      sharding::check_changes(plan, config.members, config.changes, config.n);
  for (Problem& problem : story_problems(plan)) problems.push_back(std::move(problem));
  const std::string most = std::to_string(config.n) + " or fewer (the value of \"n\")";
  if (config.r > config.n)
    problems.push_back({"/r", "the quorum is larger than the number of replicas", most, ""});
  if (config.w > config.n)
    problems.push_back({"/w", "the quorum is larger than the number of replicas", most, ""});
  if (!config.sloppy && !config.teaching && config.r + config.w <= config.n) {
    problems.push_back({"/r", "strict read and write quorums must overlap: r + w > n",
                        std::to_string(config.n + 1 - config.w) + " or more",
                        "or set \"teaching\" to true to observe stale reads"});
  }
  if (config.suspect_after < config.gossip) {
    problems.push_back({"/suspect_after", "the timeout is shorter than the gossip interval",
                        "at least \"gossip\"", ""});
  }
  return problems;
}

// All but those that reads and writes can do without, on the ring that there is and on the next.
uint32_t core(const ClusterPlan& plan) {
  const Config config = config_of(plan);
  const uint32_t enough = config.n - std::max(config.r, config.w);
  const uint32_t needed = config.sloppy ? config.w : std::min(config.r, config.w);
  return plan.servers - std::min(enough, needed - 1);
}

std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  Config config = config_of(plan);
  config.mutants = planted_mutants(mutants(), plan);
  const auto shared = std::make_shared<const Config>(config);
  std::vector<std::unique_ptr<NodeTable>> out;
  add_nodes<Server>(shared, plan.servers, out);
  add_nodes<Client>(client_config(plan), plan.clients, out);
  add_nodes<Operator>(shared, config.ring_changes() ? 1 : 0, out);
  return out;
}

WorkloadEntry workload() {
  static const auto table =
      Table<ClientConfig>("kv")
          .field("keys", &ClientConfig::keys, "the number of keys")
          .at_least(1)
          .at_most(1'000'000)
          .field("reads", &ClientConfig::reads, "the share of operations that are reads")
          .range("think", &ClientConfig::think_low, &ClientConfig::think_high,
                 "a client's delay between operations")
          .no_time_scale()
          .at_least(Duration{})
          .field("timeout", &ClientConfig::timeout,
                 "how long a client waits before it retries on another server")
          .at_least(microseconds(1))
          .field("attempts", &ClientConfig::attempts,
                 "the number of attempts before an operation is recorded as indeterminate")
          .at_least(1)
          .share();
  return {"kv", "get and put on a few keys; a put carries the context of the client's last read",
          table};
}

bool several(const Fact& fact) { return fact.as<Held>().of > 1; }
bool lost(const Fact& fact) { return fact.as<Recovered>().lost; }
bool gained(const Fact& fact) { return fact.as<TookOver>().keys > 0; }
bool changes(const void* config) { return static_cast<const Config*>(config)->ring_changes(); }
bool refused(const Fact& fact) { return fact.as<Full>().refused; }
bool has_limit(const void* config) { return static_cast<const Config*>(config)->room > 0; }
bool is_sloppy(const void* config) { return static_cast<const Config*>(config)->sloppy; }

std::vector<PropertyEntry> property_entries() {
  std::vector<PropertyEntry> out;
  add_properties(property_rows<Config, ReadsSeeWrites, SiblingsConcurrent, RingAgreement,
                               WritesArrive, ReplicasEqual, Available, DistinctHosts>(),
                 config_of, out);
  add_properties(property_rows<kv::ClientConfig, kv::OperationsComplete>(), shares, out);
  add_probes(
      {{"siblings", "a server stored concurrent versions (siblings)", &kFactType<Held>, several},
       {"hint_kept", "a server stored a hinted replica", &kFactType<HintKept>, nullptr, is_sloppy},
       {"handed_over", "a server handed a key off to its owners and deleted its copy",
        &kFactType<HandedOver>},
       {"read_repaired", "read repair updated a stale replica", &kFactType<Repaired>},
       {"trees_differed", "a Merkle tree comparison found a difference", &kFactType<Synchronised>},
       {"keys_taken_over", "a membership change moved keys to a server", &kFactType<TookOver>,
        gained, changes},
       {"server_recovered", "a server restarted after a crash", &kFactType<Recovered>},
       {"load_shed", "an overloaded server rejected a request", &kFactType<Full>, refused,
        has_limit},
       {"disk_lost", "a server lost data on its disk", &kFactType<Recovered>, lost, is_sloppy}},
      out);
  return out;
}

// The first ring has the number 1, and change i makes ring i + 1.
std::string unfinished_change(const NodeStates& nodes, const ClusterPlan& plan) {
  const auto& config = plan.config_as<Config>();
  if (!config.ring_changes()) return "";
  for (const auto& node : nodes.running<Operator>()) {
    const uint64_t next = node.state.ring.number - (node.state.settled ? 0 : 1);
    if (!node.state.settled || next <= config.changes.size())
      return "the operator's change " + std::to_string(next);
  }
  return "";
}

// So many of these servers that the others are fewer than `quorum`.
RequiredQuorum leaving_fewer_than(uint32_t quorum, NodeBits servers) {
  return {servers.count() + 1 - std::min(quorum, servers.count() + 1), servers};
}

// The members of a ring are the old members of the next one.
void add_fact_checks(Protocol& protocol) {
  const auto next_ring = [](const RingAdopted& fact) { return fact.ring + 1; };
  add_monotonic_check(
      protocol,
      {.name = "ring_monotonic",
       .about = "a server never returns to an earlier ring, unless it has lost its disk",
       .needs_simulator = true},
      &RingAdopted::ring);
  add_quorum_check(
      protocol,
      {.name = "takeover_quorum",
       .about = "a server takes over its keys only when no write quorum of the old ring remains",
       .needs_simulator = true},
      &TookOver::ring, &RingAdopted::ring)
      .of(
          [](const RingAdopted& old, NodeId /*server*/, const ClusterPlan& plan) {
            return leaving_fewer_than(plan.config_as<Config>().w, old.members);
          },
          next_ring);
  add_quorum_check(protocol,
                   {.name = "settled_quorum",
                    .about = "a ring is settled only when no read quorum of the old ring remains",
                    .needs_simulator = true},
                   &RingSettled::ring, &RingAdopted::ring)
      .of(
          [](const RingAdopted& old, NodeId /*server*/, const ClusterPlan& plan) {
            return leaving_fewer_than(plan.config_as<Config>().r, old.members);
          },
          next_ring);
  add_quorum_check(
      protocol,
      {.name = "settled_by_members",
       .about = "a ring is settled only after all its members have taken over their keys",
       .needs_simulator = true},
      &RingSettled::ring, &TookOver::ring)
      .of([](const RingAnnounced& fact) { return RequiredQuorum::all_of(fact.members); },
          &RingAnnounced::ring);
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol out;
  out.name = "ring_store";
  out.about =
      "A Dynamo-style key-value store with eventual consistency. It has consistent hashing, sloppy "
      "quorums, hinted handoff, read repair and Merkle trees.";
  out.paper = "DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, 2007";
  out.config = config_table();
  out.cluster_settings = {"n", "r", "w", "sloppy", "tokens", "members", "changes", "max_outage"};
  out.shrinkable = {{"/changes", true}, {"/n", true}};
  out.workloads = {workload()};
  add_actions(out);
  out.properties = property_entries();
  add_fact_checks(out);
  add_admin_check(out, unfinished_change, CheckedWhen::on_request);
  add_idle_check(out, is_message_of<Gossip, Compare>, CheckedWhen::on_request);
  add_response_check(out);
  out.mutants = mutant_entries(mutants(), "ring_store");
  out.facts = fact_types<RingAnnounced, RingSettled, RingAdopted, TookOver, Suspected, Trusted,
                         Held, HintKept, HandedOver, Repaired, Synchronised, Recovered, Halted,
                         Found, TokenPlaced, Full, HostsChosen, WriteRouted>();
  out.declare_reporters(ReportedBy::servers, out.facts);
  out.declare_reporters(ReportedBy::clients, fact_types<RingAnnounced, RingSettled, Found>());
  out.field_meanings = {{"key", FieldMeaning::key}, {"tokens", FieldMeaning::hash}};
  // Only reports learn of this hash, because saved stories may compare it with any number.
  out.naming.numbers = std::make_shared<DeclaredNumbers>(DeclaredNumbers{{}, {"hash"}});
  out.max_servers = NodeBits::kMost;
  out.core = core;
  out.build = build;
  out.key_facts = fact_types<RingSettled, RingAnnounced, TookOver, Halted, HintKept, HandedOver,
                             Repaired, Suspected, Synchronised>();
  out.role_of = [](const NodeTable& table, uint32_t slot) -> std::string_view {
    const auto* server = state_as<Server>(table, slot);
    if (server == nullptr) return "";
    if (!server->ring.members.has(server->self)) return "spare";
    return server->ready ? "member" : "rebalancing";
  };
  out.check_config = check_config;
  out.scripted_steps.judge = sharding::scripted_changes<Config>;
  out.tell = tell;
  out.explain = explain;
  out.state_layouts = {server_layout()};
  out.eventually_consistent = true;
  out.tolerates = Tolerance::everything();
  registry.add(std::move(out));
}

}  // namespace ordain::ring_store
