// Shrinks a run of real servers with a few dozen replays, each of which takes seconds.
//
// Any change alters the rest of such a run, and the clients choose their own operations. So this
// search only removes faults and clients, moves faults to the start, and ends the run early. Unlike
// Search, it accepts more operations, which a run with fewer faults usually has.
#pragma once

#include "sim/explore/shrink/trial.h"

namespace ordain::shrinking {

inline constexpr uint64_t kClusterReplays = 20;

struct ShrunkCluster {
  Value tree;
  Trial trial;
  uint64_t replays = 0;
  bool minimal = false;  // no single fault can be removed
  bool in_budget = true;
};

// Requires that `start.trial` is that of `start.tree`, whose faults are concrete.
ShrunkCluster shrink_cluster(const Judge& judge, ShrunkCluster start, const ShrinkOptions& options);

}  // namespace ordain::shrinking
