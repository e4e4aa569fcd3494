// Forwards to the header's new place.
#pragma once

#include "sim/program/stderr_tail.h"

namespace ordain::maelstrom {

using hosting::complete_lines;
using hosting::StderrTail;

}  // namespace ordain::maelstrom
