#include "protocols/sharding/store/mutants.h"

#include "protocols/sharding/store/config.h"

namespace ordain::sharded_store {
namespace {

std::string_view needs_moves(const Config& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it needs clients";
  if (setting.servers < 3) return "it needs a controller and two groups";
  const bool moves = config.story_changes || !config.changes.empty() || config.balance.ns > 0;
  return moves ? "" : "no shard ever moves: set changes or balance";
}
std::string_view needs_clocks(const Config& config, const MutantSetting& setting) {
  if (config.clock_error.ns == 0) return "timestamps are disabled: set clock_error";
  return setting.clients == 0 ? "it needs clients" : "";
}
std::string_view needs_both(const Config& config, const MutantSetting& setting) {
  const std::string_view clocks = needs_clocks(config, setting);
  return clocks.empty() ? needs_moves(config, setting) : clocks;
}

}  // namespace

const std::vector<MutantInfo<Mutant, Config>>& mutants() {
  static const std::vector<MutantInfo<Mutant, Config>> table = {
      {Mutant::write_after_copy, "sh.write_after_copy",
       "a group copies a shard while prepared transactions can still write to it", "no_write_lost",
       "Jepsen: Dgraph 1.1.1", "transactions in flight while shards move", &needs_moves},
      {Mutant::two_owners, "sh.two_owners",
       "a group serves a shard as soon as a configuration assigns it, before the handover",
       "one_owner", "MIT 6.824, sharded key/value service",
       "groups that receive a configuration late", &needs_moves},
      {Mutant::stale_config, "sh.stale_config",
       "a group checks key ownership when a transaction arrives, but not when it votes",
       "no_write_lost", "MIT 6.824, sharded key/value service",
       "transactions in flight while shards move", &needs_moves},
      {Mutant::delete_before_ack, "sh.delete_before_ack",
       "a group deletes a shard when it sends it, before the acknowledgement", "no_write_lost",
       "scaliendb issues 81 and 103", "lost messages while shards move", &needs_moves},
      {Mutant::old_snapshot_broadcast, "sh.old_snapshot_broadcast",
       "a group adopts any configuration that it receives, even an old one",
       "configurations_monotone", "FoundationDB issue 8879", "late messages while shards move",
       &needs_moves},
      {Mutant::split_boundary, "sh.split_boundary",
       "the first key of a shard stays behind when it moves", "no_write_lost",
       "an off-by-one error at a range boundary", "shards that move", &needs_moves},
      {Mutant::partial_install, "sh.partial_install",
       "a group receives a whole shard and installs all but its last key", "no_write_lost",
       "an off-by-one error in the loop that installs a snapshot", "shards that move",
       &needs_moves},
      {Mutant::forgets_done, "sh.forgets_done",
       "a shard moves without its deduplication table, so a retried transaction is applied twice",
       "done_once", "MIT 6.824, sharded key/value service",
       "coordinators that crash while shards move", &needs_moves},
      {Mutant::removed_replica_readable, "sh.removed_replica_readable",
       "a group serves reads from a shard that it no longer owns", "money_conserved",
       "scylladb issue 29446", "groups that receive a configuration late", &needs_both},
      {Mutant::fractured_commit, "xs.fractured_commit",
       "a snapshot read does not wait for prepared transactions with earlier timestamps",
       "money_conserved", "Corbett et al., 2012, section 4.1.3",
       "a decision that reaches its participants at different times", &needs_clocks},
      {Mutant::no_commit_wait, "xs.no_commit_wait",
       "commit wait is skipped: a transaction is visible before its timestamp has passed",
       "external_consistency", "Corbett et al., 2012, section 4.1.2", "clock skew", &needs_clocks},
  };
  return table;
}

}  // namespace ordain::sharded_store
