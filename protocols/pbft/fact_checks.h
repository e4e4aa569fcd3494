// The counters and certificates of the honest replicas, as one-line invariants.
#pragma once

#include <ordain/protocol.h>

namespace ordain::bundled_pbft {

void add_fact_checks(Protocol& protocol);

}  // namespace ordain::bundled_pbft
