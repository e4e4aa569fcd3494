// Checks the clients' history with the checkers of `ordain check`.
#pragma once

#include <string>
#include <vector>

#include "protocols/cluster/layout.h"
#include "sim/check/property.h"
#include "sim/check/verdict/history_verdict.h"

namespace ordain::cluster {

inline constexpr std::string_view kConsistent = "consistent";

enum class Judged : uint8_t {
  by_model,
  without_model,  // the operations are the application's own, so something else must check them
  unusable,       // likewise, but none has succeeded, or their times are wrong
};

// Returns whether the cluster file leaves it open if any model applies.
bool may_lack_model(const HistoryCheck& how);

// Reports a violation of `consistent` or `well_formed`, or why the history decides nothing.
// With `is_own_workload`, which requires may_lack_model(), a violated model decides nothing.
// Without `needs_results`, it does not matter how few operations have succeeded, nor that the
// history has no final reads.
Judged judge_history(const std::vector<OpRecord>& history, const HistoryCheck& how,
                     uint32_t servers, Report& report,
                     check::verdict::TestRule rule = check::verdict::TestRule::consistency,
                     bool is_own_workload = false, bool needs_results = true);

}  // namespace ordain::cluster
