// Decides when the history of a running test is checked, and which violations may end the test.
#pragma once

#include <cstdint>

#include "sim/check/verdict/history_verdict.h"
#include "sim/core/operation.h"

namespace ordain::check::verdict {

// The moments for TestRule::prefix. They depend only on the number of successful operations, which
// grows geometrically between them, so all checks together cost a few checks of the whole history.
class PrefixSchedule {
 public:
  // Counts the event, and returns whether the history that ends with it should be checked.
  bool is_due_after(const OpEvent& event);

 private:
  uint64_t successes_ = 0, next_ = 4;
};

// Returns false if only the complete history can show a violation of this plan.
bool has_checkable_prefix(const History& prefix, const TestPlan& plan);

// Returns whether every continuation of the violated history is violated too.
bool is_irrevocable(const Judgement& violated, const TestPlan& plan);

}  // namespace ordain::check::verdict
