// Refuses the faults that cannot be injected into a live run.
#pragma once

#include "sim/fault/action.h"

namespace ordain {

void require_live_support(const Action& fault);  // throws InputError

}  // namespace ordain
