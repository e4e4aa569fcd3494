// An invariant for the bundled protocols whose servers contain a Site. It is not part of family(),
// which also serves protocols with sites of their own.
#pragma once

#include "protocols/commit/facts.h"
#include "sim/scenario/monotonic_check.h"

namespace ordain::commit {

inline void add_incarnation_check(Protocol& protocol) {
  add_monotonic_check(protocol,
                      {.name = "incarnation_increases",
                       .about = "each restart of a site has a higher incarnation number",
                       .since = 13},
                      &Recovered::incarnation)
      .strictly();
}

}  // namespace ordain::commit
