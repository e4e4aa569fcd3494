#include "protocols/sharding/ring/registration.h"

#include <algorithm>

#include "protocols/kv/operations_complete.h"
#include "protocols/sharding/registration.h"
#include "protocols/sharding/ring/client.h"
#include "protocols/sharding/ring/operator.h"
#include "protocols/sharding/ring/properties/available.h"
#include "protocols/sharding/ring/properties/reads.h"
#include "protocols/sharding/ring/properties/replicas.h"
#include "protocols/sharding/ring/server.h"
#include "protocols/sharding/ring/tell.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/codec_model.h"
#include "sim/scenario/mutants.h"
#include "sim/scenario/probes.h"
#include "sim/scenario/properties.h"

namespace ordain::ring_store {
namespace {

std::shared_ptr<const AnyTable> config_table() {
  return Table<Config>("ring_store")
      .field("n", &Config::n, "how many servers keep each key")
      .at_least(1)
      .at_most(NodeBits::kMost)
      .field("r", &Config::r, "how many of them answer a read")
      .at_least(1)
      .field("w", &Config::w, "how many of them have a write before it is acknowledged")
      .at_least(1)
      .field("sloppy", &Config::sloppy,
             "whether healthy servers stand in for owners that are not; else only owners count")
      .field("teaching", &Config::teaching,
             "whether strict quorums are allowed that need not meet, to see what comes of it")
      .field("tokens", &Config::tokens, "of each server on the ring")
      .at_least(1)
      .at_most(1000)
      .field("members", &Config::members, "who is on the ring at the start. Default: all servers")
      .objects(
          "changes", &Config::changes, sharding::change_table(),
          "who joins and leaves, one step after another; an operator sees to it, one more node "
          "after the clients")
      .field("gossip", &Config::gossip, "how often a server tells another one what it knows")
      .at_least(milliseconds(1))
      .field("suspect_after", &Config::suspect_after,
             "how long a server may be silent before others stand in for it")
      .at_least(milliseconds(1))
      .field("handoff", &Config::handoff,
             "how often a server looks for what it keeps and others own")
      .at_least(milliseconds(1))
      .field("anti_entropy", &Config::anti_entropy,
             "how often a server compares hash trees with another one")
      .at_least(milliseconds(1))
      .field("patience", &Config::patience,
             "how long a coordinator waits for all answers before it repairs who was behind")
      .at_least(milliseconds(1))
      .field("room", &Config::room,
             "how many operations of clients a server has memory for; what is more it refuses; 0: "
             "any number")
      .field("max_outage", &Config::max_outage,
             "some operation is answered at least so often while any is under way (property "
             "`available`); 0: nothing is demanded")
      .at_least(Duration{})
      .share();
}

// As the properties know it: without planted bugs.
Config config_of(const ClusterPlan& plan) {
  Config config = plan.config_as<Config>();
  config.servers = plan.servers;
  return config;
}

ClientConfig client_config(const ClusterPlan& plan) {
  ClientConfig config;
  if (plan.workload_config)
    config = *std::static_pointer_cast<const ClientConfig>(plan.workload_config);
  config.servers = plan.servers;
  config.clients = plan.clients;
  config.operations = plan.operations;
  return config;
}

// What the shared goal of all clients needs to know of these.
kv::ClientConfig shares(const ClusterPlan& plan) {
  kv::ClientConfig out;
  out.servers = plan.servers;
  out.clients = plan.clients;
  out.operations = plan.operations;
  return out;
}

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const Config config = config_of(plan);
  std::vector<Problem> problems =
      sharding::check_changes(plan, config.members, config.changes, config.n);
  const std::string most = std::to_string(config.n) + " or fewer, as \"n\" says";
  if (config.r > config.n) problems.push_back({"/r", "more servers than keep a key", most, ""});
  if (config.w > config.n) problems.push_back({"/w", "more servers than keep a key", most, ""});
  if (!config.sloppy && !config.teaching && config.r + config.w <= config.n) {
    problems.push_back({"/r", "strict quorums of reads and writes need not meet: r + w > n",
                        std::to_string(config.n + 1 - config.w) + " or more",
                        "or set \"teaching\" to true to watch what comes of it"});
  }
  if (config.suspect_after < config.gossip) {
    problems.push_back({"/suspect_after", "who is suspected has been silent for a round of gossip",
                        "as long as \"gossip\", or longer", ""});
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
  add_nodes<Operator>(shared, config.changes.empty() ? 0 : 1, out);
  return out;
}

WorkloadEntry workload() {
  static const auto table =
      Table<ClientConfig>("kv")
          .field("keys", &ClientConfig::keys, "how many keys there are")
          .at_least(1)
          .at_most(1'000'000)
          .field("reads", &ClientConfig::reads, "how many of all operations read")
          .range("think", &ClientConfig::think_low, &ClientConfig::think_high,
                 "how long a client waits from one operation to the next")
          .at_least(Duration{})
          .field("timeout", &ClientConfig::timeout,
                 "after which an operation is sent to another server")
          .at_least(microseconds(1))
          .field("attempts", &ClientConfig::attempts,
                 "tries before an operation is given up as indeterminate")
          .at_least(1)
          .share();
  return {"kv", "get, and put with what the client has seen as its context, over a few keys",
          table};
}

bool several(const Fact& fact) { return fact.as<Held>().of > 1; }
bool lost(const Fact& fact) { return fact.as<Recovered>().lost; }
bool gained(const Fact& fact) { return fact.as<TookOver>().keys > 0; }
bool changes(const void* config) { return !static_cast<const Config*>(config)->changes.empty(); }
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
      {{"siblings", "a server kept versions side by side", &kFactType<Held>, several},
       {"hint_kept", "a server stood in for an owner", &kFactType<HintKept>, nullptr, is_sloppy},
       {"handed_over", "a server forgot what its owners had got", &kFactType<HandedOver>},
       {"read_repaired", "a read showed that a replica was behind", &kFactType<Repaired>},
       {"trees_differed", "hash trees showed a difference", &kFactType<Synchronised>},
       {"keys_taken_over", "a new ring gave keys to a server", &kFactType<TookOver>, gained,
        changes},
       {"server_recovered", "a server came back after a crash", &kFactType<Recovered>},
       {"load_shed", "a server refused what it had no room for", &kFactType<Full>, refused,
        has_limit},
       {"disk_lost", "a server lost a part of its disk", &kFactType<Recovered>, lost, is_sloppy}},
      out);
  return out;
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol out;
  out.name = "ring_store";
  out.about =
      "A store in Dynamo's way: each key lies on n servers of a ring, writes are always taken, and "
      "replicas come to agree afterwards.";
  out.paper = "DeCandia et al., Dynamo: Amazon's Highly Available Key-value Store, 2007";
  out.config = config_table();
  out.cluster_settings = {"n", "r", "w", "sloppy", "tokens", "members", "changes", "max_outage"};
  out.shrinkable = {{"/changes", true}};
  out.workloads = {workload()};
  out.properties = property_entries();
  out.mutants = mutant_entries(mutants(), "ring_store");
  out.facts = fact_types<RingAnnounced, RingSettled, RingAdopted, TookOver, Suspected, Trusted,
                         Held, HintKept, HandedOver, Repaired, Synchronised, Recovered, Halted,
                         Found, TokenPlaced, Full, HostsChosen>();
  out.max_servers = NodeBits::kMost;
  out.core = core;
  out.build = build;
  out.check_config = check_config;
  out.tell = tell;
  registry.add(std::move(out));
}

}  // namespace ordain::ring_store
