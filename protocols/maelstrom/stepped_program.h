// Forwards to the header's new place.
#pragma once

#include "sim/program/stepped_program.h"

namespace ordain::maelstrom {

using hosting::SteppedProgram;

}  // namespace ordain::maelstrom
