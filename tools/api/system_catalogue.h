// Describes one protocol for `ordain list SYSTEM`.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/protocol.h"
#include "sim/scenario/value.h"

namespace ordain::api {

// Returns "settings", "messages", "facts", ...
std::vector<std::string> system_sections();

// Returns the rows of one of these sections, each with at least a name and an "about". Protocols do
// not declare their messages, so these are collected from a few runs.
Value system_section(const Registry& registry, const Protocol& protocol,
                     const std::string& section);

}  // namespace ordain::api
