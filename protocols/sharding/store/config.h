// The settings of the sharded store: those of a scenario's "config", beside those of a site and of
// two-phase commit.
#pragma once

#include <algorithm>
#include <optional>
#include <vector>

#include "protocols/commit/placement.h"
#include "protocols/commit/two_phase/config.h"
#include "protocols/sharding/store/mutants.h"
#include "sim/base/node_bits.h"

namespace ordain::sharded_store {

// The first server is the controller; the groups that hold shards come after it.
inline constexpr NodeId kController{0};

// move   the shard with this key goes to another group
// split  a shard begins with this key
// merge  none does any more: what had begun there belongs to the one before, and to its group
// join   a group gets its share of the shards
// leave  it gives all of its shards away
BOOST_DEFINE_FIXED_ENUM_CLASS(ChangeKind, uint8_t, move, split, merge, join, leave)

// One line of the operator's schedule (operator.h).
struct ChangeStep {
  std::optional<ChangeKind> ask;  // none: drawn each time, like the key
  std::optional<uint64_t> key;
  uint32_t to = 0;  // the group that gets it, counted from 1; 0: drawn each time
  Duration after_low;
  Duration after_high;
  uint32_t times = 1;  // so often in a row; 0: for ever
  uint32_t attempts = 100;
};

struct Config : two_phase::Config {
  uint32_t shards = 0;  // at the beginning, dealt out in turn; 0: one for each group
  Duration balance;     // how often groups report their load; 0: nobody looks at it
  std::vector<ChangeStep> changes;

  // Filled in by the registration.
  uint64_t keys = 1;
  ordain::MutantSet<Mutant> planted;
  bool in_story = false;  // servers also report how they route each request
  bool story_changes = false;
  NodeBits spares{};  // groups that have no shard at first
  using two_phase::Config::broken;
  bool broken(Mutant mutant) const { return planted.has(mutant); }

  uint32_t groups() const { return sites - 1; }
  // Configuration 1, which nobody has to be told.
  commit::Placement first_placement() const {
    std::vector<NodeId> owners;
    for (NodeId group(kController.value + 1); group.value < sites; ++group.value) {
      if (!spares.has(group)) owners.push_back(group);
    }
    const uint64_t count = std::min<uint64_t>(shards == 0 ? owners.size() : shards, keys);
    commit::Placement out{1, {}};
    for (uint64_t i = 0; i < count; ++i)
      out.shards.push_back({keys * i / count, owners[i % owners.size()]});
    return out;
  }
};

}  // namespace ordain::sharded_store
