// A message on a link, and what can be done to it alone.
#pragma once

#include <vector>

#include "sim/base/id.h"
#include "sim/base/time.h"
#include "sim/core/payload.h"

namespace ordain {

struct MessageInFlight {
  NodeId from, to;
  uint64_t number = 0;
  Payload payload;
  Time due;
  bool is_held = false;
  uint64_t order = 0;               // in which a fault counts the messages that are not held
  bool is_held_by_number = false;   // as in "n1>n2#17"
  std::vector<uint32_t> holders{};  // the ids of the rules whose faults have selected and hold it
};

// It applies to the message and to its copies.
struct MessageChange {
  enum class Kind : uint8_t { drop, hold, release, repeat };

  Kind kind = Kind::drop;
  NodeId from, to;
  uint64_t number = 0;
  // repeat: the message need not be in flight any more, and a copy of it arrives at this time.
  Payload payload{};
  uint16_t channel = 0;
  Time arrival{};
};

}  // namespace ordain
