// A node's message to an id that no node has.
#pragma once

#include <string>

#include "sim/base/assert.h"
#include "sim/core/effect.h"

namespace ordain {

// Its own text is the failure's signature, so it names no node.
struct UnknownReceiver : AssertionError {
  explicit UnknownReceiver(const Effect& send)
      : AssertionError("a handler sent " + std::string(send.payload.name()) +
                       " to an id that no node has"),
        to(send.to),
        channel(send.channel) {}

  NodeId to;  // in the world
  uint16_t channel;
};

[[noreturn, gnu::cold, gnu::noinline]] inline void refuse_receiver(const Effect& send) {
  throw UnknownReceiver(send);
}

}  // namespace ordain
