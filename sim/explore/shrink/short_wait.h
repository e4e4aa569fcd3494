// A stuck cluster's run waits for minutes after healing, as do clients that poll for a lost key.
// Candidates wait only for seconds. That also accepts one that is merely slow, so the result must
// be confirmed with the scenario's own wait.
#pragma once

#include <optional>

#include "sim/explore/shrink/search.h"

namespace ordain::shrinking {

struct ShortWait {
  Wanted wanted;  // with `short_wait` set
  Trial trial;    // of the search's best
};

// Returns a much shorter wait with which the best run has the same violation, if there is one.
std::optional<ShortWait> find_short_wait(const Registry& registry, Wanted wanted,
                                         const Search& search);

}  // namespace ordain::shrinking
