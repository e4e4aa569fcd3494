#include "protocols/sharding/placement/registration.h"

#include "protocols/sharding/placement/maglev.h"
#include "protocols/sharding/placement/method_table.h"
#include "protocols/sharding/placement/properties.h"
#include "protocols/sharding/placement/server.h"
#include "protocols/sharding/placement/tell.h"
#include "protocols/sharding/registration.h"
#include "sim/scenario/add_nodes.h"
#include "sim/scenario/codec_model.h"
#include "sim/scenario/mutants.h"
#include "sim/scenario/properties.h"

namespace ordain::placement {
namespace {

constexpr uint32_t kFewest = 2;

std::shared_ptr<const AnyTable> config_table() {
  return Table<Config>("placement")
      .field("methods", &Config::methods, "the placement methods to compare")
      .field("members", &Config::members,
             "the servers that are on the ring at the start. Default: all servers")
      .objects("changes", &Config::changes, sharding::change_table(),
               "the servers that join and leave, step by step")
      .field("keys", &Config::keys, "the number of keys")
      .at_least(1)
      .at_most(1'000'000)
      .field("given", &Config::given, "explicit keys to use instead of numbered ones")
      .field("popularity", &Config::popularity,
             "the distribution of requests: one for each key, or Zipf (key i gets 1/i of the first "
             "key's)")
      .field("tokens", &Config::tokens, "tokens (virtual nodes) per server")
      .at_least(1)
      .at_most(1000)
      .field("replicas", &Config::replicas,
             "replicas per key on the ring; above 1, they are reported and checked")
      .at_least(1)
      .at_most(16)
      .field("weights", &Config::weights,
             "the share of `tokens` that n1, n2, ... get, in percent; other servers get 100")
      .at_least(1)
      .at_most(100)
      .field("bound", &Config::bound,
             "with `bounded`: the maximum load of a server, in percent of the mean")
      .at_least(100)
      .at_most(10'000)
      .field("most", &Config::most,
             "the maximum load allowed for the other methods, in percent of the mean")
      .at_least(100)
      .at_most(1'000'000)
      .field("details", &Config::details,
             "whether each token and each key is reported, for the explorer's ring view")
      .share();
}

Config config_of(const ClusterPlan& plan) {
  Config config = plan.config_as<Config>();
  config.servers = plan.servers;
  config.mutants = planted_mutants(mutants(), plan);
  return config;
}

std::vector<Problem> check_config(const ClusterPlan& plan) {
  const Config config = config_of(plan);
  return sharding::check_changes(plan, config.members, config.changes, kFewest);
}

// The keys are placed within single events, so limits.events does not bound that work.
// A step is about as much work as one hash.
constexpr uint64_t kMostStepsOfAPlacement = 500'000'000;
constexpr uint64_t kMostStepsOfAllPlacements = 20'000'000'000;
constexpr uint64_t kStepsPerLookup = 10, kStepsPerTableEntry = 30;

uint64_t count_requests(const Config& config) {
  const uint64_t keys = config.given.empty() ? config.keys : config.given.size();
  if (config.popularity != Popularity::zipf) return keys;
  uint64_t out = 0;
  for (uint64_t rank = 1; rank <= keys; ++rank) out += keys / rank;
  return out;
}

// Rendezvous hashing visits every server for every request. So may bounded loads, if a few keys
// get most requests.
bool visits_all_servers(Method method, const Config& config) {
  const bool crowded = config.popularity == Popularity::zipf;
  return method == Method::rendezvous || (method == Method::bounded && crowded);
}

std::vector<Demand> demands(const ClusterPlan& plan) {
  const auto& config = plan.config_as<Config>();
  const uint64_t requests = count_requests(config);
  const uint64_t ring = uint64_t{plan.servers} * config.tokens * kStepsPerTableEntry;
  uint64_t steps = ring, per_request = 0;
  for (const Method method : config.methods) {
    per_request += visits_all_servers(method, config) ? plan.servers : kStepsPerLookup;
    if (method == Method::ring || method == Method::bounded) steps += ring;
    if (method == Method::maglev) steps += Maglev::kSize * kStepsPerTableEntry;
  }
  const std::string product = std::to_string(requests) + " requests x " +
                              std::to_string(per_request) + " steps for " +
                              std::to_string(plan.servers) + " servers + " + std::to_string(steps) +
                              " for tokens and tables";
  steps += requests * per_request;
  const uint64_t placements = 1 + 2 * config.changes.size();  // before and after each change
  return {{"steps to place the keys", steps, kMostStepsOfAPlacement, product, "/config/keys",
           "use fewer keys or servers, or leave \"rendezvous\" out of \"methods\""},
          {"steps for all changes", steps * placements, kMostStepsOfAllPlacements,
           std::to_string(placements) + " placements x " + std::to_string(steps) + " steps",
           "/config/changes", "use fewer changes, keys or tokens"}};
}

std::vector<std::unique_ptr<NodeTable>> build(const ClusterPlan& plan) {
  std::vector<std::unique_ptr<NodeTable>> out;
  add_nodes<Server>(config_of(plan), plan.servers, out);
  return out;
}

}  // namespace

void register_protocol(Registry& registry) {
  Protocol out;
  out.name = "placement";
  out.about =
      "Consistent hashing: compares ways to assign keys to servers as servers join and leave.";
  out.paper = "Karger et al., Consistent Hashing and Random Trees, 1997";
  out.config = config_table();
  add_properties(property_rows<Config, MinimalDisruption, Balanced, EverybodyOwns, DistinctHosts>(),
                 config_of, out.properties);
  out.cluster_settings = {"methods", "members", "changes", "keys", "given",   "popularity",
                          "tokens",  "weights", "bound",   "most", "details", "replicas"};
  out.shrinkable = {{"/changes", true}};
  out.mutants = mutant_entries(mutants(), "placement");
  out.facts = fact_types<Joined, Left, Requested, Placed, TokenPlaced, KeyPlaced, ReplicaPlaced>();
  out.declare_reporters(ReportedBy::servers, out.facts);
  out.min_servers = kFewest;
  out.build = build;
  out.check_config = check_config;
  out.scripted_steps.judge = sharding::scripted_changes<Config>;
  out.demands = demands;
  out.tell = tell;
  out.summary = make_method_table;
  out.tolerates = Tolerance::everything();
  registry.add(std::move(out));
}

}  // namespace ordain::placement
