// Makes a JSON Schema state each of its repeated parts once.
#pragma once

#include "sim/scenario/value.h"

namespace ordain {

// Moves the repeated schemas of keys and list elements to the schema's "definitions", which must
// exist, and refers to them.
Value with_shared_parts(Value schema);

}  // namespace ordain
