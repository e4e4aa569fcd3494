// Forwards to the header's new place.
#pragma once

#include "sim/program/program_driver.h"

namespace ordain::maelstrom {

using hosting::ProgramDriver;

}  // namespace ordain::maelstrom
