// A node's message to an id that no node has.
#pragma once

#include <string>

#include "sim/base/assert.h"
#include "sim/core/effect.h"

namespace ordain {

[[noreturn, gnu::cold, gnu::noinline]] inline void refuse_receiver(const Effect& send) {
  const std::string id =
      send.to.valid() ? "NodeId(" + std::to_string(send.to.value) + ")" : "kNoNode";
  throw AssertionError("a handler sent " + std::string(send.payload.name()) + " to " + id +
                       ", which is not a node");
}

}  // namespace ordain
