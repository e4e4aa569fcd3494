// Checks that ids come from one linearizable counter, which each request increments at most once.
#pragma once

#include "sim/check/verdict/history_verdict.h"

namespace ordain::maelstrom {

// Requires that the ids are distinct.
check::verdict::Ruling check_counter(const check::History& history);

}  // namespace ordain::maelstrom
