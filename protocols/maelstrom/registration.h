// Registers the protocol "maelstrom", whose servers are unmodified programs.
#pragma once

#include <memory>

#include "sim/scenario/protocol.h"

namespace ordain::maelstrom {

// Without a launcher, scenarios can be loaded and validated, but not run.
Protocol protocol(std::shared_ptr<ProgramLauncher> launcher);
// `driver` starts the driver of the scenarios that have one.
Protocol protocol(std::shared_ptr<ProgramLauncher> launcher,
                  const std::shared_ptr<ProgramLauncher>& driver);

// Registers it without a launcher. Registry::replace() binds a program later.
void register_protocol(Registry& registry);

// Returns false for the facts that Ordain itself reports in a program's run.
bool is_reported_fact(std::string_view name);

}  // namespace ordain::maelstrom
