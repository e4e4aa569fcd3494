// A node's message to an id that no node has.
#pragma once

#include <string>

#include "sim/base/assert.h"
#include "sim/core/effect.h"

namespace ordain {

[[noreturn, gnu::cold, gnu::noinline]] inline void refuse_receiver(const Effect& send) {
  throw AssertionError("a handler sent " + std::string(send.payload.name()) +
                       " to an id that no node has");
}

}  // namespace ordain
