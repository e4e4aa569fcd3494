// The fields that a failure's page shows first, and their names.
#pragma once

#include "sim/core/state_layout.h"

namespace ordain::paxos {

inline StateLayout single_decree_layout() {
  return {.has = "omega",
          .main = R"(^(acceptor\.|proposer\.(?!met)|learner\.(tallies|learned)))",
          .routine = R"(heard(_at)?|coordinated|^halt|\.met)"};
}

}  // namespace ordain::paxos
