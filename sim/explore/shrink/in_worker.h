// Shrinks a handler's crash in a worker process. Shrinking repeats the crash thousands of times,
// and each one leaks memory and may corrupt it.
#pragma once

#include "sim/explore/shrink/shrink.h"

namespace ordain::shrinking {

using Shrinker = ShrinkOutcome (*)(const Scenario&, const Registry&, const ShrinkOptions&);

// Calls `shrinker` in this process unless a handler crashes in the run. If the worker dies or is
// stopped, the outcome has the unshrunk run.
ShrinkOutcome isolate_crashes(Shrinker shrinker, const Scenario& failing, const Registry& registry,
                              const ShrinkOptions& options);

}  // namespace ordain::shrinking
