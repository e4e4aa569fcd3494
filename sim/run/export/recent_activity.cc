#include "sim/run/export/recent_activity.h"

#include <algorithm>

#include "sim/check/named_call.h"
#include "sim/core/output.h"

namespace ordain {

void RecentActivity::take(const TraceEvent& event) {
  constexpr size_t kMostKept = 50'000;
  const bool completes = event.kind == EventKind::operation && event.op.phase != OpPhase::invoke;
  if (!completes && (event.kind != EventKind::log || is_remark(event))) return;
  if (events_.size() == kMostKept) events_.pop_front();
  events_.push_back(event);
}

std::vector<TraceEvent> RecentActivity::before(uint64_t event) const {
  constexpr size_t kOperationsShown = 8, kLogLinesShown = 8;
  std::vector<TraceEvent> out;
  const check::NamedCall* failing = nullptr;
  size_t operations = 0, lines = 0;
  for (auto at = events_.rbegin(); at != events_.rend(); ++at) {
    if (at->number > event) continue;
    const check::NamedCall* call = check::named_call(at->op);
    if (at->number == event) failing = call;
    if (call != nullptr && failing != nullptr && call->key != failing->key) continue;
    const bool is_line = at->kind == EventKind::log;
    if (is_line ? ++lines <= kLogLinesShown : ++operations <= kOperationsShown) out.push_back(*at);
  }
  std::reverse(out.begin(), out.end());
  return out;
}

bool is_remark(const TraceEvent& event) {
  if (event.kind != EventKind::log) return false;
  const std::string& line = event.payload.as<LogLine>().text;
  return line.starts_with("ordain: refused") || line.starts_with("ordain: bit rot") ||
         line.starts_with("ordain: the power loss dropped");
}

}  // namespace ordain
