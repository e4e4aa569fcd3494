// MACHINE_ASSERT checks an invariant of the simulated machine on which a program runs. That code
// runs inside a node's handler, where a failed SIM_ASSERT would count as the node's violation.
#pragma once

#include <string>

#include "sim/core/node_error.h"

namespace ordain {

class BrokenMachine : public RunAborted {
 public:
  explicit BrokenMachine(const std::string& detail)
      : RunAborted(
            "Ordain's simulated machine has an internal error, which is no bug of the tested "
            "program: " +
            detail) {}
};

[[noreturn, gnu::cold, gnu::noinline]] inline void machine_assertion_failed(const char* expression,
                                                                            const char* file,
                                                                            int line) {
  throw BrokenMachine(std::string(expression) + " is false at " + file + ":" +
                      std::to_string(line));
}

}  // namespace ordain

#define MACHINE_ASSERT(expression)     \
  ((expression) ? static_cast<void>(0) \
                : ::ordain::machine_assertion_failed(#expression, __FILE__, __LINE__))
