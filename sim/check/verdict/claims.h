// States the first anomaly of a test's history in one sentence.
#pragma once

#include <vector>

#include "sim/check/claim.h"
#include "sim/check/verdict/check_judgement.h"

namespace ordain::check::verdict {

// Returns an empty claim if the anomaly's own explanation is as short. Adds the further operations
// that the claim mentions to `witnesses`. Requires an anomaly.
Claim claim_of(const Judgement& judged, std::vector<uint32_t>& witnesses);
Claim claim_of(const isolation::Finding& found, const History& history);

// Returns whether the first anomaly is a counter's value above its bounds. Requires an anomaly.
bool is_counter_too_high(const Judgement& judged);
// Returns an empty claim unless the first anomaly is a counter's value outside its bounds.
Claim counter_claim(const Judgement& judged);

}  // namespace ordain::check::verdict
