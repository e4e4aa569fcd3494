#include "protocols/sharding/placement/mutants.h"

#include <algorithm>

#include "protocols/sharding/placement/config.h"

namespace ordain::placement {
namespace {

bool uses_ring(const Config& config) {
  return std::find(config.methods.begin(), config.methods.end(), Method::ring) !=
         config.methods.end();
}

std::string_view needs_ring(const Config& config, const MutantSetting& setting) {
  if (!uses_ring(config)) return "\"methods\" must include \"ring\"";
  return setting.servers < 2 ? "it needs at least two servers" : "";
}
std::string_view needs_changes(const Config& config, const MutantSetting& setting) {
  if (config.changes.empty()) return "a server must join or leave: set \"changes\"";
  return needs_ring(config, setting);
}
// One server too small for a token, and others that always have some.
std::string_view needs_small_weight(const Config& config, const MutantSetting& setting) {
  const auto small = std::count_if(config.weights.begin(), config.weights.end(),
                                   [&](uint32_t weight) { return weight * config.tokens < 100; });
  if (small != 1) return "one server's weight must be less than a token: set \"weights\"";
  return needs_ring(config, setting);
}
std::string_view needs_replicas(const Config& config, const MutantSetting&) {
  return config.replicas < 2 || config.tokens < 2 ? "set \"replicas\" and \"tokens\" to 2 or more"
                                                  : "";
}

}  // namespace

const std::vector<MutantInfo>& mutants() {
  static const std::vector<MutantInfo> table = {
      {Mutant::mod_n, "ring.mod_n", "a key's server is its hash modulo the number of servers",
       "minimal_disruption", "Karger et al., 1997: monotonicity", "a server that joins or leaves",
       &needs_changes},
      {Mutant::index_in_hash, "ring.index_in_hash",
       "tokens are hashed from a server's list index instead of its name", "minimal_disruption",
       "Karger et al., 1997: monotonicity", "a server that leaves and is not the last in the list",
       &needs_changes},
      {Mutant::small_weight_zero, "ring.small_weight_zero",
       "a server whose weight rounds down to zero tokens gets none", "everybody_owns",
       "coreos/torus issue 246", "a server with a weight below one token", &needs_small_weight},
      {Mutant::one_vnode, "ring.one_vnode", "each server has one token (no virtual nodes)",
       "balanced", "Karger et al., 1997; DeCandia et al., 2007, 4.2", "more than a few servers",
       &needs_ring},
      {Mutant::same_host_twice, "ring.same_host_twice",
       "a key's replicas go to the next tokens even if they belong to the same server",
       "distinct_hosts", "DeCandia et al., 2007, 4.3",
       "several replicas, and several tokens for each server", &needs_replicas},
  };
  return table;
}

}  // namespace ordain::placement
