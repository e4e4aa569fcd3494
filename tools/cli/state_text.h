// A node's state for people, a line for each field, with what its last step changed; and as JSON.
#pragma once

#include <ordain/run.h>

#include <optional>
#include <string>
#include <vector>

#include "sim/base/json_writer.h"
#include "sim/check/property.h"
#include "sim/run/export/names.h"
#include "sim/scenario/scenario.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

using api::NodeState;

std::string state_text(const NodeState& state, const Scenario& scenario, uint64_t seed,
                       const Names& names, const Palette& palette,
                       const FileImage* folder_before = nullptr);
void write_state(JsonWriter& out, const NodeState& state, const Scenario& scenario,
                 const Names& names);

}  // namespace ordain::cli
