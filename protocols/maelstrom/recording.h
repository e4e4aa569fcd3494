// Forwards to the recording's place in sim/check.
#pragma once

#include "sim/check/verdict/recording.h"

namespace ordain::maelstrom {

using check::verdict::Recording;

}  // namespace ordain::maelstrom
