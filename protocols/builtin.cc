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

namespace ordain {
namespace {

Registration further = nullptr;
size_t shipped = 0;  // of the registry's protocols, the first

// Returns whether the protocols of this folder are linked. CMake defines ORDAIN_PROTOCOLS, as
// "raft,paxos".
constexpr bool links_family(std::string_view folder) {
  return std::string_view(ORDAIN_PROTOCOLS).find(folder) != std::string_view::npos;
}

// Most properties of the crash-tolerant protocols check one server's facts against another's. The
// ones named here need only the history, or hold among any subset of the servers.
constexpr std::string_view kKeptWithByzantineServers[] = {
    "linearizable",     "strict_serializable", "operations_complete",     "agreement",
    "election_safety",  "log_matching",        "state_machine_safety",    "money_conserved",
    "mutual_exclusion", "fencing_monotonic",   "ac1_agreement",           "ac2_irrevocable",
    "reads_see_writes", "siblings_concurrent", "output_equals_reference", "result_equals_serial",
    "job_ends",         "program_ends"};

// The store's replica groups run Raft without its options, which Raft's own swarms cover.
CoverageExceptions unused_in_replica_groups() {
  return {
      .messages = {"AdminRequest", "InstallSnapshot", "InstallSnapshotReply", "PreVote",
                   "PreVoteReply", "ReadIndexReply", "ReadIndexRequest", "TimeoutNow"},
      .timers = {"batch", "disk", "transfer"},
      .facts = {"admin_asked",     "admin_ended",      "admin_resumed",    "asked_for_pre_votes",
                "caught_up",       "config_appended",  "config_committed", "configured",
                "forwarded",       "halted",           "handed_over",      "leader_yielded",
                "lease_held",      "pre_vote_granted", "read_served",      "snapshot_installed",
                "snapshot_loaded", "snapshot_taken",   "transfer_began",   "transfer_given_up"},
      .probes = {"command_repeated", "server_halted"},
      .records = {"CollectingRecord", "ConfigEntry", "Identity", "Snapshot", "Writes", "Written"}};
}

// A default campaign must pass with any first seed, so this names whatever occurs in fewer than
// about 15 of its runs. It also names the records that only other payloads carry.
CoverageExceptions coverage_exceptions_of(std::string_view protocol) {
  // Only a story's proposal to a named server is resent, and only after a timeout.
  if (protocol == "paxos" || protocol == "fast_paxos")
    return {.timers = {"resend"}, .records = {"State"}};
  // A site halts if its log is corrupt. The timer belongs to the other commit protocols.
  if (protocol == "two_phase_commit") return {.facts = {"halted"}};
  if (protocol == "three_phase_commit") return {.timers = {"repeat"}, .facts = {"halted"}};
  // Only a story's client retries, and the swarms' data is small.
  if (protocol == "rdd") {
    return {.timers = {"retry"},
            .facts = {"data_limit_exceeded"},
            .records = {"Directory", "Submitted"}};
  }
  if (protocol == "multi_paxos") return {.records = {"Command", "Reconfiguration"}};
  if (protocol == "cas_paxos") return {.records = {"State"}};
  if (protocol == "mapreduce") return {.records = {"Located"}};
  if (protocol == "ring_store") return {.records = {"Siblings"}};
  if (protocol == "sharded_store") return unused_in_replica_groups();
  return {};
}

Registry with_trust_declared(const Registry& registry) {
  Registry out;
  std::set<std::string> kept;
  for (Protocol protocol : registry.protocols()) {
    for (PropertyEntry& entry : protocol.properties) {
      if (protocol.tolerates.byzantine.most > 0 || entry.kind == PropertyKind::sometimes) continue;
      entry.needs_honest_servers = !is_listed(entry.name, kKeptWithByzantineServers);
      if (!entry.needs_honest_servers && !protocol.runs_programs) kept.insert(entry.name);
    }
    protocol.strict_campaigns = true;  // also for the saved runs of older engines
    protocol.coverage_exceptions = coverage_exceptions_of(protocol.name);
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
    if (further != nullptr) {
      const detail::UserCode running("the registration function");
      further(out);
    }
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
