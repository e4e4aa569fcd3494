// The facts with which a cluster makes its boot the same for several seeds.
//
// Between the two facts, the run's choices come from a seed that a block of consecutive seeds has
// in common. A campaign can therefore copy the ready cluster, and a single run needs no copy.
// Faults keep the run's own seed, because a choice such as a stall's plan outlasts the boot.
#pragma once

#include <cstdint>

#include "sim/base/describe.h"
#include "sim/core/fact_meaning.h"

namespace ordain {

struct SharedBootBegan {
  // Returns the first seed of the block. The first block starts at 1, as campaigns do.
  uint64_t boot_seed(uint64_t seed) const { return seed - (seed - 1) % seeds; }

  uint32_t seeds = 1;  // in a block
  static constexpr FactMeaning kMeaning{.sentence = "begins a start that {seeds} seeds share",
                                        .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(SharedBootBegan, (), (seeds))

struct SharedBootEnded {
  static constexpr FactMeaning kMeaning{.sentence = "ends the shared start",
                                        .kind = FactKind::bookkeeping};
};
BOOST_DESCRIBE_STRUCT(SharedBootEnded, (), ())

}  // namespace ordain
