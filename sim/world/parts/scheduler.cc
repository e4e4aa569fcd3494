#include "sim/world/parts/scheduler.h"

#include <algorithm>
#include <utility>

namespace ordain::detail {

// The queue takes simultaneous entries only in the order of their ranks, so it is filled again.
void Scheduler::requeue_in_rank(uint32_t slot, Time at) {
  SIM_ASSERT(at > now_);
  pool_[slot].time = at;
  std::vector<EventQueue::Entry> entries;
  entries.reserve(queue_.size());
  while (!queue_.empty()) {
    EventQueue::Entry& entry = entries.emplace_back(queue_.pop());
    if (entry.order == pool_[slot].order) entry.time = static_cast<uint64_t>(at.ns);
  }
  std::sort(entries.begin(), entries.end());
  queue_.clear();
  for (const EventQueue::Entry& entry : entries) queue_.push(entry);
}

std::vector<uint32_t> Scheduler::unpark(NodeId node) {
  auto parked = parked_.extract(node);
  if (!parked) return {};
  std::vector<uint32_t> out = std::move(parked.mapped());
  std::erase_if(out, [&](uint32_t slot) { return pool_[slot].kind == PendingKind::none; });
  for (const uint32_t slot : out) requeue(slot, now_);
  return out;
}

std::vector<uint32_t> Scheduler::find(PendingKind kind, const EventFilter& wanted) const {
  std::vector<uint32_t> out;
  for (uint32_t slot = 0; slot < pool_.size(); ++slot) {
    if (pool_[slot].kind == kind && wanted(pool_[slot])) out.push_back(slot);
  }
  std::sort(out.begin(), out.end(), [&](uint32_t a, uint32_t b) {
    return std::pair(pool_[a].time, pool_[a].order) < std::pair(pool_[b].time, pool_[b].order);
  });
  return out;
}

}  // namespace ordain::detail
