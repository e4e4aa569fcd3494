// Generates scenario.schema.json, with which editors complete and check files, from the tables and
// the registry.
#pragma once

#include "sim/scenario/protocol.h"
#include "sim/scenario/value.h"

namespace ordain {

Value scenario_schema(const Registry& registry);  // JSON Schema, draft 7

}  // namespace ordain
