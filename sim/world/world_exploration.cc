// The exploration driver's view: what may happen next, in any order, and which states are the same.
#include <algorithm>

#include "sim/world/world.h"

namespace ordain {

std::vector<World::Enabled> World::waiting() const {
  std::vector<Enabled> out;
  for (uint32_t slot = 0; slot < env_.queue.slots(); ++slot) {
    const Pending& pending = env_.queue[slot];
    if (pending.kind == PendingKind::none) continue;
    Enabled event{
        pending.order,   pending.kind,  pending.node, pending.from, pending.time, nullptr, 0,
        pending.channel, pending.number};
    if (pending.kind == PendingKind::timer) {
      const TimerSlot& timer = timers_.of(pending.node).slots()[pending.number];
      if (!timer.armed()) continue;
      event.timer = timer.name;
      event.channel = timer.channel;
      event.number = timer.key;
      event.time = timer.deadline;
    } else if (pending.kind == PendingKind::message) {
      if (pending.from == pending.node && (pending.flags & kArrived) != 0 &&
          pending.incarnation != population_.status(pending.node).incarnation)
        continue;  // a crash has discarded it
      event.message = &pending.payload;
      event.is_postponed = (pending.flags & kPostponed) != 0;
    } else if (pending.kind == PendingKind::disk_write &&
               pending.incarnation != population_.status(pending.node).incarnation) {
      continue;  // its node has crashed since: nothing comes of it
    }
    out.push_back(event);
  }
  return out;
}

std::map<std::string_view, uint64_t> World::messages_waiting() const {
  std::map<std::string_view, uint64_t> out;
  for (uint32_t slot = 0; slot < env_.queue.slots(); ++slot) {
    if (env_.queue[slot].kind == PendingKind::message) ++out[env_.queue[slot].payload.name()];
  }
  return out;
}

std::vector<World::Enabled> World::enabled() const {
  std::vector<Enabled> out = waiting();
  out.erase(std::remove_if(
                out.begin(), out.end(),
                [&](const Enabled& event) { return event.node.valid() && is_paused(event.node); }),
            out.end());
  std::sort(out.begin(), out.end(), [](const Enabled& a, const Enabled& b) { return a.id < b.id; });
  return out;
}

void World::find_group_messages(std::vector<const Pending*>& out) const {
  out.clear();
  for (uint32_t slot = 0; slot < env_.queue.slots(); ++slot) {
    const Pending& one = env_.queue[slot];
    if (one.kind != PendingKind::message || !one.from.valid() || one.from == one.node) continue;
    if (!is_paused(one.node) && group(one.from) == group(one.node)) out.push_back(&one);
  }
  std::sort(out.begin(), out.end(),
            [](const Pending* a, const Pending* b) { return a->order < b->order; });
}

bool World::apply(uint64_t id) {
  const auto slot = static_cast<uint32_t>(id & kSlotMask);
  if (slot >= env_.queue.slots()) return false;
  Pending& pending = env_.queue[slot];
  if (pending.order != id || pending.kind == PendingKind::none) return false;
  if (pending.node.valid() && is_paused(pending.node)) return false;
  Time due = pending.time;
  if (pending.kind == PendingKind::timer) {
    const TimerSlot& timer = timers_.of(pending.node).slots()[pending.number];
    if (!timer.armed()) return false;
    due = timer.deadline;
  }
  env_.queue.advance_to(due);
  dispatch(slot);
  return true;
}

void World::encode_state(Encoder& out) const {
  for (uint32_t i = 0; i < population_.size(); ++i) {
    const NodeId node(i);
    const Population::Status& status = population_.status(node);
    out.word((status.up ? 1u : 0u) | (status.paused ? 2u : 0u) | (status.slow ? 4u : 0u) |
             (is_damaged(node) ? 8u : 0u));
    // A node that is down is what its disk holds.
    if (status.up) population_.table(node).encode(population_.slot(node), out);
  }
  disks_.encode(out);
  transport_.network().cuts().encode(out);
  // Messages and timers as a multiset: what was sent first does not matter once it is under way.
  std::vector<std::array<uint64_t, 3>> under_way;
  const auto add = [&](NodeId node, NodeId from, uint64_t kind, uint16_t channel, uint64_t what) {
    under_way.push_back(
        {(uint64_t{node.value} << 32) | from.value, kind | (uint64_t{channel} << 16), what});
  };
  for (const Enabled& event : waiting()) {
    add(event.node, event.from, static_cast<uint64_t>(event.kind), event.channel,
        event.message != nullptr ? event.message->hash()
                                 : (uint64_t{event.timer} << 56) ^ event.number);
  }
  constexpr uint64_t kHeld = 0xFF;
  for (const Pending& held : transport_.held()) {
    add(held.node, held.from, kHeld, held.channel, held.payload.hash());
  }
  std::sort(under_way.begin(), under_way.end());
  encode(out, under_way);
}

}  // namespace ordain
