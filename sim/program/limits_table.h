// Reads the key "limits" of a cluster file or of a scenario's "config".
#pragma once

#include <memory>

#include "sim/core/program_limits.h"
#include "sim/scenario/field_table.h"

namespace ordain::hosting {

std::shared_ptr<const Table<ProgramLimits>> program_limits_table();

}  // namespace ordain::hosting
