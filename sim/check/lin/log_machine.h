// A log whose state is only its length. Entries never change, so the reads tell in advance which
// entry belongs at each index, and any other append there cannot be part of an order of all the
// operations. Appends that no read shows are interchangeable.
#pragma once

#include <optional>

#include "sim/check/lin/compile.h"

namespace ordain::check::lin {

// Returns nullopt unless every operation fits the model and no entry is nil, which a read beyond
// the end also returns.
std::optional<Problem> log_problem(const History& history, const Object& object,
                                   const Value& initial);

}  // namespace ordain::check::lin
