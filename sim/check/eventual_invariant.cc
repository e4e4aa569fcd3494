#include "sim/check/eventual_invariant.h"

#include <algorithm>

#include "sim/base/text.h"

namespace ordain {

void EventualInvariant::finish(Report& report) {
  if (healed_) invariant_.finish(report);
}

void EventualInvariant::note(std::string reason, uint64_t event, Time now) {
  reason_ = std::move(reason);
  if (reason_.empty() && !holds_since_) {
    holds_since_ = now;
  } else if (!reason_.empty() && holds_since_) {
    ++relapses_;
    longest_hold_ = std::max(longest_hold_, now - *holds_since_);
    last_relapse_ = event;
    holds_since_.reset();
  }
}

// With a fixed time, a protocol that flaps at random would pass in its first quiet period.
Duration EventualInvariant::holding_time(Duration usual) const {
  constexpr int64_t kLongerThanBefore = 10;
  return std::max(holds_for_.ns > 0 ? holds_for_ : usual, longest_hold_ * kLongerThanBefore);
}

void EventualInvariant::explain(Violation& violation) const {
  if (relapses_ == 0) return;
  violation.witnesses = {last_relapse_};
  violation.diagnosis =
      "after healing, the property held " +
      (relapses_ == 1 ? "once, for " : std::to_string(relapses_) + " times, for at most ") +
      format_seconds(longest_hold_.ns);
  violation.reason += "; " + violation.diagnosis;
}

}  // namespace ordain
