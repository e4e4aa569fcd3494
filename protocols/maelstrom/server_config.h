// What a server needs to know to run a program.
#pragma once

#include <memory>

#include "protocols/maelstrom/message.h"
#include "sim/core/program.h"
#include "sim/core/program_limits.h"
#include "sim/program/declarations.h"
#include "sim/program/host_settings.h"

namespace ordain::maelstrom {

struct ServerConfig {
  // Runs share started programs, so a program's random seed is one of few.
  uint32_t start_seeds = 4;
  bool shuffle_threads = true;  // false: threads take turns, and none is preempted

  Roster roster{};
  // The body of a request that follows `init`, without its msg_id: `topology`. Null: none.
  std::shared_ptr<const Value> setup{};
  std::shared_ptr<ProgramLauncher> launcher{};
  bool cold_start = false;  // ClusterPlan's
  hosting::HostSettings host{};
  bool is_thorough = false;  // Settings::is_thorough()
  std::shared_ptr<const hosting::Declarations> declarations{};
  bool tracks_messages = false;  // a property needs the facts of type CausalStep
  ProgramLimits limits{};
};

}  // namespace ordain::maelstrom
