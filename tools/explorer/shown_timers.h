// A node's timers as the explorer lists them.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/run/export/names.h"
#include "sim/world/world.h"

namespace ordain::explorer {

// Whether to ask a node's program for its variables and named timers, which takes milliseconds.
enum class ProgramDetail : uint8_t { omitted, shown };

struct ShownTimer {
  std::string name;
  Time set, due;
  uint64_t key = 0;
  bool can_fire = true;           // the end of a task cannot
  std::optional<uint64_t> nth{};  // its number for an override
};

// A program's named timers replace those of its host.
std::vector<ShownTimer> shown_timers(const World& world, NodeId node, const Names& names,
                                     ProgramDetail detail = ProgramDetail::shown);

}  // namespace ordain::explorer
