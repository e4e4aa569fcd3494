// What the properties need to know of a cluster.
#pragma once

#include <memory>

#include "protocols/raft/config.h"

namespace ordain::raft {

struct Setting {
  uint32_t servers = 0;
  std::shared_ptr<const Config> config;  // the plan's own: each run makes every property from one
  EngineRules rules{};
  bool is_playground = false;
};

}  // namespace ordain::raft
