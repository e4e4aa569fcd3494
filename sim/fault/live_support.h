// Refuses the faults that cannot be injected into a live run.
#pragma once

#include <optional>

#include "sim/base/error.h"
#include "sim/fault/fault_spec.h"

namespace ordain {

// Returns why a live run cannot follow the rule, which stands at `place` in its scenario.
std::optional<Problem> live_problem(const FaultRule& rule, const std::string& place);
// Throws that problem as an InputError, for a fault that needs no trigger.
void require_live_support(const Action& fault);

}  // namespace ordain
