// The settings that the Synod, Fast Paxos and CASPaxos share: whom a proposer waits for, and how
// long.
#pragma once

#include <algorithm>

#include "protocols/paxos/quorums.h"
#include "sim/base/time.h"

namespace ordain::paxos {

struct ProposerConfig {
  uint32_t q1 = 0;  // 0: the smallest that fits, a majority if both are open
  uint32_t q2 = 0;
  Duration back_off_low = milliseconds(10);
  Duration back_off_high = milliseconds(60);  // 0: at once, and proposers may duel for ever
  Duration retransmit = milliseconds(50);     // until a phase has its quorum

  uint32_t servers = 0;  // filled in by the registration

  // Of a wait after so many refusals in a row: it doubles with each of the first five.
  Duration longest_back_off(uint32_t refusals) const {
    return {back_off_high.ns << std::min(refusals, 5u)};
  }
};

}  // namespace ordain::paxos
