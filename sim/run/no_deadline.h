// The deadline of a run whose continuation has outlasted its scenario, or has cancelled its
// liveness check. Such a run stays in the safety phase until the continuation ends.
#pragma once

#include "sim/base/time.h"

namespace ordain {

inline constexpr Time kNoDeadline = Time::max();

}  // namespace ordain
