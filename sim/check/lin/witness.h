// Validates a witness of linearizability, so that whatever has guessed it need not be trusted.
// Internal.
#pragma once

#include <cstdint>
#include <vector>

#include "sim/check/history.h"
#include "sim/check/model/spec.h"

namespace ordain::check::lin {

// Returns whether `order` is a linearization of `operations`, which must be ascending. Both hold
// indexes into History::operations, and each key is an object of its own. The order must
//   - have each operation at most once, no failed one, and every successful one except reads whose
//     results are not recorded;
//   - have no operation after one that was invoked after its completion;
//   - give each successful operation its result when `spec` executes them one by one.
bool is_witness(const History& history, const std::vector<uint32_t>& operations,
                const std::vector<uint32_t>& order, const Spec& spec);

}  // namespace ordain::check::lin
