// The virtual clock, and the events that are still to happen. An event is known by its slot.
#pragma once

#include <functional>
#include <map>
#include <vector>

#include "sim/core/event_queue.h"
#include "sim/world/pending.h"

namespace ordain::detail {

using EventFilter = std::function<bool(const Pending&)>;

class Scheduler {
 public:
  Time now() const { return now_; }
  // Exploration takes events in any order, so a time in the past leaves the clock as it is.
  void advance_to(Time time) { now_ = time > now_ ? time : now_; }

  // Returns the slot of the new event. It follows all others of its time, and may move the slots.
  [[gnu::always_inline]] uint32_t schedule(Time at, PendingKind kind, NodeId node) {
    const uint32_t slot = pool_.allocate();
    SIM_ASSERT(at >= now_ && slot <= kSlotMask);
    Pending& pending = pool_[slot];
    pending.kind = kind;
    pending.node = node;
    pending.from = kNoNode;
    pending.number = 0;
    pending.incarnation = 0;
    pending.flags = 0;
    pending.channel = 0;
    requeue(slot, at);
    return slot;
  }
  void requeue(uint32_t slot, Time at) {
    Pending& pending = pool_[slot];
    pending.time = at;
    pending.order = (++sequence_ << kSlotBits) | slot;
    queue_.push({static_cast<uint64_t>(at.ns), pending.order});
  }
  // Moves an event to the place that it would have if it had been scheduled for `at`.
  void requeue_in_rank(uint32_t slot, Time at);
  // Returns the rank of the latest event. That of any event is its `order >> kSlotBits`.
  uint64_t latest_rank() const { return sequence_; }

  // Takes the earliest event up to `end` out of the queue. It keeps its slot until release().
  [[gnu::always_inline]] bool take(Time end, uint32_t& slot) {
    for (EventQueue::Entry entry; queue_.take(static_cast<uint64_t>(end.ns), entry);) {
      slot = slot_of(entry.order);
      if (pool_[slot].order == entry.order && pool_[slot].kind != PendingKind::none) return true;
    }
    return false;
  }
  void release(uint32_t slot) { pool_.release(slot); }
  void recycle(uint32_t slot) { pool_.recycle(slot); }  // for an event without its payload

  // Keeps an event that was taken while its node is paused.
  void park(uint32_t slot) { parked_[pool_[slot].node].push_back(slot); }
  // Queues the node's parked events for now, and returns them.
  std::vector<uint32_t> unpark(NodeId node);

  static uint32_t slot_of(uint64_t order) { return static_cast<uint32_t>(order & kSlotMask); }
  Pending& operator[](uint32_t slot) { return pool_[slot]; }
  const Pending& operator[](uint32_t slot) const { return pool_[slot]; }
  uint32_t slots() const { return pool_.size(); }  // a free one has PendingKind::none
  // Returns the matching events in the order in which they are due. The order of the slots must not
  // influence a run: it changes with every event that was ever queued.
  std::vector<uint32_t> find(PendingKind kind, const EventFilter& wanted) const;

  // These serve prefetching; see EventQueue.
  bool exceeds_cache() const { return queue_.size() >= kCachedEvents; }
  bool refilled() { return queue_.refilled(); }
  const Pending* peek(size_t ahead) const {
    const EventQueue::Entry* entry = queue_.peek(ahead);
    return entry == nullptr ? nullptr : &pool_[slot_of(entry->order)];
  }

 private:
  static constexpr uint32_t kCachedEvents = 4096;

  Time now_;
  uint64_t sequence_ = 0;
  PendingPool pool_;
  EventQueue queue_;
  std::map<NodeId, std::vector<uint32_t>> parked_;
};

}  // namespace ordain::detail
