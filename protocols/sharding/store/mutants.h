// The known bugs that can be planted in the sharded store, each at exactly one line: a question to
// `config.broken(Mutant::...)` there.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/core/mutant.h"

namespace ordain::sharded_store {

enum class Mutant : uint8_t {
  // of moving shards
  write_after_copy,
  two_owners,
  stale_config,
  delete_before_ack,
  old_snapshot_broadcast,
  split_boundary,
  forgets_done,
  // of reading them as of a moment
  removed_replica_readable,
  fractured_commit,
  no_commit_wait,
  // of installing a shard
  partial_install
};

struct Config;
const std::vector<MutantInfo<Mutant, Config>>& mutants();

}  // namespace ordain::sharded_store
