#include "protocols/builtin.h"

#include <algorithm>
#include <set>

#include "protocols/cluster/registration.h"
#include "protocols/commit/paxos/registration.h"
#include "protocols/commit/three_phase/registration.h"
#include "protocols/commit/two_phase/registration.h"
#include "protocols/libraft/registration.h"
#include "protocols/maelstrom/registration.h"
#include "protocols/mapreduce/registration.h"
#include "protocols/paxos/multi/registration.h"
#include "protocols/paxos/registration.h"
#include "protocols/pbft/registration.h"
#include "protocols/ping/registration.h"
#include "protocols/raft/registration.h"
#include "protocols/rdd/registration.h"
#include "protocols/sharding/placement/registration.h"
#include "protocols/sharding/ring/registration.h"
#include "protocols/sharding/store/registration.h"
#include "sim/base/assert.h"
#include "sim/base/strings.h"
#include "sim/base/user_code.h"
#include "sim/scenario/systems.h"

namespace ordain {
namespace {

Registration further = nullptr;
size_t shipped = 0;  // of the registry's protocols, the first

// Returns whether the protocols of this folder are linked. CMake defines ORDAIN_PROTOCOLS, as
// "raft,paxos".
constexpr bool links_family(std::string_view folder) {
  return std::string_view(ORDAIN_PROTOCOLS).find(folder) != std::string_view::npos;
}

size_t count_replaceable(const Registry& registry) {
  const std::vector<Protocol>& all = registry.protocols();
  return static_cast<size_t>(std::count_if(all.begin(), all.end(), [](const Protocol& protocol) {
    return protocol.is_replaceable && bundled_system(protocol) != nullptr;
  }));
}

// Most properties of the crash-tolerant protocols check one server's facts against another's. The
// ones named here need only the history, or hold among any subset of the servers.
constexpr std::string_view kKeptWithByzantineServers[] = {
    "linearizable",     "strict_serializable", "operations_complete",     "agreement",
    "election_safety",  "log_matching",        "state_machine_safety",    "money_conserved",
    "mutual_exclusion", "fencing_monotonic",   "ac1_agreement",           "ac2_irrevocable",
    "reads_see_writes", "siblings_concurrent", "output_equals_reference", "result_equals_serial",
    "job_ends",         "program_ends"};

Registry with_trust_declared(const Registry& registry) {
  Registry out;
  std::set<std::string> kept;
  for (Protocol protocol : registry.protocols()) {
    for (PropertyEntry& entry : protocol.properties) {
      if (protocol.tolerates.byzantine.most > 0 || entry.kind == PropertyKind::sometimes) continue;
      entry.needs_honest_servers = !is_listed(entry.name, kKeptWithByzantineServers);
      if (!entry.needs_honest_servers && !protocol.runs_programs) kept.insert(entry.name);
    }
    protocol.strict_campaigns = !protocol.runs_programs;
    out.add(std::move(protocol));
  }
  // Each name must belong to a property, unless this build leaves out a system.
  const auto families = {"raft", "paxos", "commit", "sharding", "mapreduce", "rdd"};
  SIM_ASSERT(kept.size() == std::size(kKeptWithByzantineServers) ||
             !std::all_of(families.begin(), families.end(), links_family));
  return out;
}

}  // namespace

void register_also(Registration more) { further = more; }

const Registry& builtin_registry() {
  static const Registry registry = [] {
    Registry out;
    if constexpr (links_family("ping")) ping::register_protocol(out);
    if constexpr (links_family("raft")) raft::register_protocol(out);
    if constexpr (links_family("paxos")) {
      multi_paxos::register_protocol(out);
      paxos::register_protocols(out);
    }
    if constexpr (links_family("commit")) {
      two_phase::register_protocol(out);
      three_phase::register_protocol(out);
      paxos_commit::register_protocol(out);
    }
    if constexpr (links_family("sharding")) {
      placement::register_protocol(out);
      ring_store::register_protocol(out);
      sharded_store::register_protocol(out);
    }
    if constexpr (links_family("mapreduce")) mapreduce::register_protocol(out);
    if constexpr (links_family("rdd")) rdd::register_protocol(out);
    if constexpr (links_family("pbft")) bundled_pbft::register_protocol(out);
    if constexpr (links_family("libraft")) libraft::register_protocol(out);
    if constexpr (links_family("maelstrom")) maelstrom::register_protocol(out);
    if constexpr (links_family("cluster")) cluster::register_protocol(out);
    out = with_trust_declared(out);
    shipped = out.protocols().size();
    const size_t replaceable = count_replaceable(out);
    if (further != nullptr) {
      const detail::UserCode running("the registration function");
      further(out);
    }
    shipped -= replaceable - count_replaceable(out);
    return out;
  }();
  return registry;
}

bool is_shipped(std::string_view protocol) {
  const std::vector<Protocol>& all = builtin_registry().protocols();
  return std::any_of(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(shipped),
                     [&](const Protocol& known) { return known.name == protocol; });
}

}  // namespace ordain
