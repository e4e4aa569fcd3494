// The one-screen summaries of `ordain list` and `ordain list SYSTEM`.
#pragma once

#include <string>

#include "sim/scenario/protocol.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

std::string systems_overview(const Registry& registry, const Palette& palette);

// `typed` is the user's name for the protocol. `sections` has the rows of each section by its name.
std::string system_overview(const Protocol& protocol, const std::string& typed,
                            const Value& sections, const Palette& palette);

}  // namespace ordain::cli
