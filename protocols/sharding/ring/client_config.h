// How clients behave: what they ask for, how often, and when they lose patience.
#pragma once

#include <cstdint>

#include "sim/base/ratio.h"
#include "sim/base/time.h"

namespace ordain::ring_store {

struct ClientConfig {
  // From the scenario's cluster; clients are the nodes servers .. servers + clients - 1.
  uint32_t servers = 0;
  uint32_t clients = 0;
  uint64_t operations = 0;  // of all clients together

  // From the scenario's "clients".
  uint32_t keys = 16;
  Ratio reads{1, 2};  // of all operations
  Duration think_low = milliseconds(10);
  Duration think_high = milliseconds(100);
  Duration timeout = milliseconds(300);  // of one try
  uint32_t attempts = 8;                 // before an operation is given up

  bool checks_liveness = true;  // issues fresh operations after healing (protocols/kv/fresh.h)
  bool checks_retries = true;   // and never gives up the operation that is in flight then
  uint32_t story_clients = 0;   // the last ones, which issue only the operations of a story

  // Operations are dealt out evenly; the first clients get what is left over.
  uint64_t share(uint32_t client) const {
    const uint32_t sharing = clients - story_clients;
    if (client >= sharing) return 0;
    return operations / sharing + (client < operations % sharing ? 1 : 0);
  }
};

}  // namespace ordain::ring_store
