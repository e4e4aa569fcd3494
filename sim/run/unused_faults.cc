#include "sim/run/unused_faults.h"

#include <algorithm>

#include "sim/base/strings.h"

namespace ordain {
namespace unused_faults {
namespace {

// Returns whether the fault that began with `fault` has an effect on the event.
bool is_affected(const TraceEvent& event, const TraceEvent& fault) {
  const EventKind kind = event.kind;
  if (fault.kind == EventKind::link) {
    const FaultNote& note = *fault.note;
    return kind == EventKind::send &&
           (note.from.empty() || (event.node != event.peer && is_listed(event.node, note.from) &&
                                  is_listed(event.peer, note.to)));
  }
  if (event.node != fault.node) return false;
  if (fault.kind == EventKind::slow) return kind == EventKind::deliver || kind == EventKind::timer;
  return kind == EventKind::write || kind == EventKind::crash || kind == EventKind::start ||
         (kind == EventKind::disk_fault &&
          static_cast<DiskFault>(event.detail) < DiskFault::changed);
}

bool needs_work(const TraceEvent& event) {
  if (!event.note->messages.empty()) return false;  // the world knows whether it selected any
  if (event.kind == EventKind::disk_fault) {  // reads, which use the throughput, are not traced
    return static_cast<DiskFault>(event.detail) == DiskFault::changed &&
           !is_listed("throughput", event.note->settings);
  }
  return event.kind == EventKind::link || event.kind == EventKind::slow;
}

}  // namespace
}  // namespace unused_faults

bool UnusedFaults::concerns(const Action& action) {
  return action.as<faults::Link>() != nullptr || action.as<faults::Slow>() != nullptr ||
         action.as<faults::Disk>() != nullptr;
}

void UnusedFaults::take(const TraceEvent& event) {
  constexpr size_t kMostWatched = 64;  // further faults count as used
  if (event.kind == EventKind::phase) waiting_.clear();
  for (const TraceEvent& fault : waiting_) {
    if (unused_faults::is_affected(event, fault)) unused_.erase(fault.note->strike);
  }
  std::erase_if(waiting_, [&](const TraceEvent& fault) {
    const uint64_t strike = fault.note->strike;
    return !unused_.contains(strike) ||
           (event.note && event.note->ends && event.note->strike == strike);
  });
  if (!event.note || event.note->ends || !unused_faults::needs_work(event)) return;
  if (waiting_.size() == kMostWatched) {
    unused_.erase(event.note->strike);
    return;
  }
  waiting_.push_back(event);
  unused_.insert(event.note->strike);
}

void UnusedFaults::mark(std::vector<StruckFault>& struck) const {
  for (StruckFault& fault : struck) fault.met_no_work = unused_.contains(fault.id.packed());
}

}  // namespace ordain
