// The settings of CASPaxos, those of a scenario's "config"; and the known bugs that can be planted.
#pragma once

#include "protocols/paxos/proposer_config.h"
#include "sim/base/describe.h"
#include "sim/core/mutant.h"

namespace ordain::cas_paxos {

BOOST_DEFINE_FIXED_ENUM_CLASS(Mutant, uint8_t, first_state, local_read, no_sessions, stale_cache)

struct Config : Planted<Mutant>, paxos::ProposerConfig {
  Config() : ProposerConfig{.back_off_low = milliseconds(5), .back_off_high = milliseconds(40)} {}

  bool one_round_trip = false;  // a change brings the next one's phase 1 with it

  paxos::Quorums quorums() const { return paxos::quorums_of(servers, q1, q2); }
};

}  // namespace ordain::cas_paxos
