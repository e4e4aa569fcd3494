#include "protocols/sharding/store/mutants.h"

#include "protocols/sharding/store/config.h"

namespace ordain::sharded_store {
namespace {

std::string_view needs_moves(const Config& config, const MutantSetting& setting) {
  if (setting.clients == 0) return "it takes clients";
  if (setting.servers < 3) return "it takes two groups beside the controller";
  const bool moves = !config.changes.empty() || config.balance.ns > 0;
  return moves ? "" : "no shard ever moves: set changes or balance";
}
std::string_view needs_clocks(const Config& config, const MutantSetting& setting) {
  if (config.clock_error.ns == 0) return "no clock is trusted: set clock_error";
  return setting.clients == 0 ? "it takes clients" : "";
}
std::string_view needs_both(const Config& config, const MutantSetting& setting) {
  const std::string_view clocks = needs_clocks(config, setting);
  return clocks.empty() ? needs_moves(config, setting) : clocks;
}

}  // namespace

const std::vector<MutantInfo<Mutant, Config>>& mutants() {
  static const std::vector<MutantInfo<Mutant, Config>> table = {
      {Mutant::write_after_copy, "sh.write_after_copy",
       "a group copies a shard while transactions that were voted for are still to write to it",
       "no_write_lost", "Jepsen: Dgraph 1.1.1", "transactions under way while shards move",
       &needs_moves},
      {Mutant::two_owners, "sh.two_owners",
       "a group serves a shard as soon as the configuration gives it to it", "one_owner",
       "MIT 6.824, sharded key/value service", "groups that hear of a configuration late",
       &needs_moves},
      {Mutant::stale_config, "sh.stale_config",
       "a group asks whether it holds a key when a transaction arrives, and not when it is voted "
       "for",
       "no_write_lost", "MIT 6.824, sharded key/value service",
       "transactions under way while shards move", &needs_moves},
      {Mutant::delete_before_ack, "sh.delete_before_ack",
       "a group forgets a shard when it has sent it, and not when it has arrived", "no_write_lost",
       "scaliendb issues 81 and 103", "lost messages while shards move", &needs_moves},
      {Mutant::old_snapshot_broadcast, "sh.old_snapshot_broadcast",
       "a group goes by whatever configuration it is sent, also by an old one",
       "configurations_monotone", "FoundationDB issue 8879", "late messages while shards move",
       &needs_moves},
      {Mutant::split_boundary, "sh.split_boundary",
       "the first key of a shard stays behind when it moves", "no_write_lost",
       "ranges that both ends take for closed, or both for open", "shards that move", &needs_moves},
      {Mutant::partial_install, "sh.partial_install",
       "a group receives a whole shard and installs all but its last key", "no_write_lost",
       "an off-by-one error in the loop that installs a snapshot", "shards that move",
       &needs_moves},
      {Mutant::forgets_done, "sh.forgets_done",
       "who gets a shard does not learn what has been done to it, and does it again", "done_once",
       "MIT 6.824, sharded key/value service", "coordinators that crash while shards move",
       &needs_moves},
      {Mutant::removed_replica_readable, "sh.removed_replica_readable",
       "a group answers who reads from a shard that it holds no longer", "money_conserved",
       "scylladb issue 29446", "groups that hear of a configuration late", &needs_both},
      {Mutant::fractured_commit, "xs.fractured_commit",
       "who reads as of a moment does not wait for transactions that were voted for before it",
       "money_conserved", "Corbett et al., 2012, section 4.1.3",
       "decisions that arrive here sooner than there", &needs_clocks},
      {Mutant::no_commit_wait, "xs.no_commit_wait",
       "a transaction can be seen before its timestamp has passed", "external_consistency",
       "Corbett et al., 2012, section 4.1.2", "clocks that differ", &needs_clocks},
  };
  return table;
}

}  // namespace ordain::sharded_store
