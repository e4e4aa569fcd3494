// An invariant for the proposers of single-decree Paxos and of Fast Paxos.
#pragma once

#include "protocols/paxos/facts.h"
#include "sim/scenario/monotonic_check.h"

namespace ordain::paxos {

inline void add_ballot_check(Protocol& protocol) {
  add_monotonic_check(protocol,
                      {.name = "ballot_increases",
                       .about = "a proposer never reuses a ballot, even across crashes (2.5)",
                       .since = 13},
                      &BallotBegun::ballot)
      .strictly();
}

}  // namespace ordain::paxos
