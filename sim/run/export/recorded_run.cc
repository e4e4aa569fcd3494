#include "sim/run/export/recorded_run.h"

#include <algorithm>

#include "sim/base/strings.h"

namespace ordain {

bool TraceFilter::keeps(const TraceEvent& event) const {
  if (event.number < first || event.number > last) return false;
  if (!kinds.empty() && !is_listed(event.kind, kinds)) return false;
  if (nodes.empty() || !event.node.valid()) return true;
  return is_listed(event.node, nodes) || (event.peer.valid() && is_listed(event.peer, nodes));
}

ViolationMarks::ViolationMarks(const RecordedRun& run, const TraceFilter& filter) {
  for (const Violation& violation : run.violations) {
    if (violation.event >= filter.first && violation.event <= filter.last) {
      left_.push_back(&violation);
    }
  }
  std::stable_sort(left_.begin(), left_.end(),
                   [](const auto* a, const auto* b) { return a->event > b->event; });
}

const Violation* ViolationMarks::next(uint64_t event) {
  if (left_.empty() || left_.back()->event > event) return nullptr;
  const Violation* out = left_.back();
  left_.pop_back();
  return out;
}

std::string violation_mark(const Violation& violation) {
  return "VIOLATED " + violation.property + ": " + violation.reason;
}

}  // namespace ordain
