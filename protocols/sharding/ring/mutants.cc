#include "protocols/sharding/ring/mutants.h"

#include "protocols/sharding/ring/config.h"
#include "protocols/sharding/ring/messages.h"
#include "sim/core/slip.h"

namespace ordain::ring_store {
namespace {

std::string_view needs_strict(const Config& config, const MutantSetting& setting) {
  if (config.sloppy) return "it only affects strict quorums: set \"sloppy\" to false";
  return needs_clients_of_two(config, setting);
}
std::string_view needs_changes(const Config& config, const MutantSetting& /*setting*/) {
  return config.ring_changes() ? "" : "the ring must change: set \"changes\"";
}
std::string_view needs_strict_changes(const Config& config, const MutantSetting& setting) {
  if (!config.ring_changes()) return "the ring must change: set \"changes\"";
  return needs_strict(config, setting);
}
std::string_view needs_sloppy(const Config& config, const MutantSetting& setting) {
  if (!config.sloppy) return "it needs hinted handoff: set \"sloppy\" to true";
  return needs_clients_of_two(config, setting);
}

std::string_view needs_room(const Config& config, const MutantSetting& setting) {
  if (config.room == 0) return "servers have unlimited capacity: set \"room\"";
  if (config.max_outage.ns == 0) return "no property limits outages: set \"max_outage\"";
  return needs_clients_of_two(config, setting);
}

std::string_view needs_virtual_nodes(const Config& config, const MutantSetting& setting) {
  if (config.n < 2 || config.tokens < 2) return "set \"n\" and \"tokens\" to 2 or more";
  return needs_clients_of_two(config, setting);
}

}  // namespace

const std::vector<MutantInfo>& mutants() {
  static const std::vector<MutantInfo> table = {
      {Mutant::iter_order, "ring.iter_order",
       "each server derives tokens from its own iteration order over the members", "ring_agreement",
       "folklore: rings built from hash tables", "more than one server", &needs_two_servers},
      {Mutant::pull_from_wrong_replica, "sh.pull_from_wrong_replica",
       "a new owner fetches its keys from one other server instead of a quorum", "reads_see_writes",
       "CASSANDRA-2434", "strict quorums, lost messages and a server that joins",
       &needs_strict_changes},
      {hasty<WriteReply>, "dy.write_volatile",
       "a replica acknowledges a write before it is durable", "reads_see_writes",
       "DeCandia et al., 2007, section 6.1: durability", "disk latency and crashes", &needs_strict},
      {Mutant::delete_before_ack, "dy.delete_before_ack",
       "a server deletes a hinted replica when it sends it, before the acknowledgement",
       "writes_arrive", "scaliendb issue 103", "an unavailable owner and lost messages",
       &needs_sloppy},
      {Mutant::last_write_wins, "dy.last_write_wins",
       "last write wins: only the highest of several concurrent values is kept", "reads_see_writes",
       "Kingsbury, Call me maybe: Cassandra, 2013", "clients that write the same keys",
       &needs_strict},
      {Mutant::clock_by_server, "dy.clock_by_server",
       "vector clocks have one entry per coordinating server instead of per client",
       "reads_see_writes", "Preguica et al., Dotted Version Vectors, 2010",
       "clients that write the same keys through one server", &needs_strict},
      {Mutant::context_ignored, "dy.context_ignored",
       "a new version's vector clock omits the client's context", "siblings_concurrent",
       "DeCandia et al., 2007, 4.4", "clients that overwrite each other's values",
       &needs_clients_of_two},
      {Mutant::tree_of_keys, "dy.tree_of_keys",
       "Merkle trees hash only the keys, not their versions", "replicas_equal",
       "DeCandia et al., 2007, 4.7", "lost messages", &needs_clients_of_two},
      {Mutant::duplicate_answers, "dy.duplicate_answers",
       "a duplicate reply counts twice toward a quorum", "reads_see_writes",
       "akka-raft issue 45, for votes", "duplicated and lost messages", &needs_strict},
      {Mutant::no_shedding, "dy.no_shedding",
       "a coordinator accepts more requests than fit in its memory", "available",
       "Beyer et al., Site Reliability Engineering, 2016, chapter 22",
       "room, max_outage, and a fault that crashes a server on the fact `full`", &needs_room},
      {Mutant::same_host_twice, "dy.same_host_twice",
       "a preference list takes the next tokens even if they belong to the same server",
       "distinct_hosts", "DeCandia et al., 2007, 4.3", "several tokens for each server",
       &needs_virtual_nodes},
      {never_sent<Claim>, "dy.never_claims",
       "a new owner never requests its keys, so a membership change never ends", "admin_completes",
       "DeCandia et al., 2007, 4.9", "a server that joins", &needs_changes},
  };
  return table;
}

}  // namespace ordain::ring_store
