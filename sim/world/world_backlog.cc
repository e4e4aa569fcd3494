// Messages, writes and timers that a fault has delayed: holds catch and release messages, and the
// end of a fault, or healing, brings forward what is still waiting.
#include <algorithm>
#include <utility>

#include "sim/base/quirks/simulator.h"
#include "sim/world/message_faults.h"
#include "sim/world/world.h"

namespace ordain {
namespace {

// Returns the slots of the matching events, in the order in which they are due. The order of the
// slots themselves must not influence a run: it changes with every event that was ever queued, even
// with a fault that did nothing.
std::vector<uint32_t> due_in_order(const PendingPool& pool, PendingKind kind,
                                   const std::function<bool(const Pending&)>& wanted) {
  std::vector<uint32_t> slots;
  for (uint32_t slot = 0; slot < pool.size(); ++slot) {
    if (pool[slot].kind == kind && wanted(pool[slot])) slots.push_back(slot);
  }
  std::sort(slots.begin(), slots.end(), [&](uint32_t a, uint32_t b) {
    return std::pair(pool[a].time, pool[a].order) < std::pair(pool[b].time, pool[b].order);
  });
  return slots;
}

}  // namespace

std::vector<uint32_t> World::messages_where(
    const std::function<bool(const Pending&)>& wanted) const {
  return due_in_order(pool_, PendingKind::message, wanted);
}

// Takes the messages in flight on held links out of the queue. Doing so when the hold begins keeps
// them ahead of those sent during the hold, as a FIFO link requires.
void World::hold_in_flight() {
  if (engine_rules_.has(quirk::hold_misses_messages_in_flight)) return;
  const auto caught = [&](const Pending& message) {
    return (message.flags & kArrived) == 0 && message.from != message.node &&
           network_.cuts().held(message.from, message.node);
  };
  for (const uint32_t slot : messages_where(caught)) {
    const Pending& message = pool_[slot];
    const auto number = static_cast<uint32_t>(message.number);
    network_.cuts().note_use(message.from, message.node, CutMode::hold);
    trace_.message(now_, EventKind::hold, 0, message.channel, message.from, message.node, number, 0,
                   message.payload);
    held_messages_.push_back({message.from, message.node, message.channel, message.flags,
                              message.payload, number, Duration{}, message.time});
    pool_.release(slot);
  }
}

// Sends on the messages whose links are no longer held. One that was sent during the hold takes its
// delay from now; one that was caught in flight arrives when it was due, or now.
void World::release_held() {
  std::vector<HeldMessage> all = std::exchange(held_messages_, {});
  if (message_faults_ &&
      message_faults_->has_held) {  // such holds may have caught them out of order
    std::stable_sort(all.begin(), all.end(), [](const HeldMessage& a, const HeldMessage& b) {
      return a.number < b.number;
    });
  }
  for (HeldMessage& held : all) {
    if (((held.flags & kHeldByName) != 0 && !faults_.stopped()) ||
        network_.cuts().held(held.from, held.to) ||
        (message_faults_ && MessageFaults(*this).is_held(held))) {
      held_messages_.push_back(std::move(held));
      continue;
    }
    const Duration delay = held.due.ns >= 0
                               ? std::max(held.due, now_) - now_
                               : network_.after_hold(held.from, held.to, now_, held.delay);
    const uint32_t slot = transmit(held.from, held.to, held.channel, std::move(held.payload),
                                   held.number, delay, held.flags);
    if (message_faults_) MessageFaults(*this).intercept(slot);
  }
}

// At healing: a message in flight arrives within the longest configured delay of its link.
void World::hasten_messages() {
  if (engine_rules_.has(quirk::delays_outlast_faults)) return;
  const auto deadline = [&](const Pending& message) {
    return network_.arrival_deadline(message.from, message.node, now_).value_or(Time::max());
  };
  const auto late = [&](const Pending& message) {
    return (message.flags & kArrived) == 0 &&
           !network_.cut_at_arrival(message.from, message.node) && message.time > deadline(message);
  };
  for (const uint32_t slot : messages_where(late)) requeue(slot, deadline(pool_[slot]));
  network_.clear_backlogs(now_);
}

// Serves the messages that wait at a slow node at its current service time, if that is sooner.
void World::hasten_service(NodeId node) {
  if (engine_rules_.has(quirk::delays_outlast_faults) || slowness_.empty() ||
      slowness_[node.value].busy_until <= now_)
    return;
  Slowness& slow = slowness_[node.value];
  const auto waits = [&](const Pending& message) {
    return message.node == node && (message.flags & kServed) != 0 && message.time > now_ &&
           message.incarnation == population_.status(node).incarnation;
  };
  slow.busy_until = now_;
  for (const uint32_t slot : messages_where(waits)) {
    slow.busy_until = std::min(pool_[slot].time, slow.busy_until + slow.service_time);
    requeue(slot, slow.busy_until);
  }
}

// Lets the timers that were set under a slower clock run out at the clock's current rate.
void World::hasten_timers(NodeId node) {
  if (engine_rules_.has(quirk::delays_outlast_faults)) return;
  const Clock& own = clock(node);
  NodeTimers& timers = timers_[node.value];
  for (uint32_t place = 0; place < timers.slots().size(); ++place) {
    TimerSlot& timer = timers[place];
    const bool stretched = timer.drift_ppm < 0 && timer.drift_ppm < own.drift_ppm();
    if (timer.state != TimerSlot::State::armed || !stretched || timer.deadline <= now_) continue;
    const Time sooner = now_ + own.rescaled(timer.deadline - now_, timer.drift_ppm);
    timer.drift_ppm = static_cast<int32_t>(own.drift_ppm());
    arm(node, place, std::min(sooner, timer.deadline));
  }
}

// At healing: writes and reads that a stall or a disk fault has delayed take no longer from now on
// than they would on the repaired disk.
void World::hasten_disks() {
  if (engine_rules_.has(quirk::delays_outlast_faults)) return;
  for (DiskUnit& unit : disks_) {
    if (unit.faulted) unit.disk.clear_backlog(now_);
  }
  const auto unfinished = [&](const Pending& write) { return write.time > now_; };
  for (const uint32_t slot : due_in_order(pool_, PendingKind::disk_write, unfinished)) {
    const Pending& write = pool_[slot];
    DiskUnit& unit = *disk_of(write.node);
    const bool current = write.incarnation == population_.status(write.node).incarnation;
    if (!current || !(unit.faulted || unit.batch.stalled)) continue;
    const Time done = now_ + unit.config.latency.longest() +
                      unit.disk.transfer(now_, unit.batch.bytes, unit.config);
    if (done < write.time) requeue(slot, done);
  }
  for (NodeId node(0); node.value < size(); ++node.value) {
    DiskUnit* unit = disk_of(node);
    if (unit == nullptr) continue;
    const std::vector<TimerSlot>& timers = timers_[node.value].slots();
    for (const DiskUnit::Read& read : std::exchange(unit->reads, {})) {
      const bool waits = read.place < timers.size() && timers[read.place].armed() &&
                         timers[read.place].deadline == read.done && read.done > now_;
      if (!waits) continue;
      const Time done = now_ + unit->disk.transfer(now_, read.bytes, unit->config);
      arm(node, read.place, std::min(done, read.done));
    }
  }
}

}  // namespace ordain
