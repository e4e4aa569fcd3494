// How a world moves: the queue's next event, and its delivery to a node.
#include <algorithm>

#include "sim/base/quirks/simulator.h"
#include "sim/world/handler_call.h"
#include "sim/world/killed_node.h"
#include "sim/world/stopped_drop.h"
#include "sim/world/world.h"
#include "sim/world/world_observer.h"

namespace ordain {

World::World(std::vector<std::unique_ptr<NodeTable>> tables, WorldSpec spec, uint64_t seed)
    : env_(std::move(spec.groups), seed, spec.rules),
      population_(std::move(tables), groups()),
      clocks_(std::move(spec.clocks), size()),
      disks_(spec.disk, population_),
      programs_(std::move(spec.program_groups), size()),
      leaders_(spec.leader_facts, groups().size()),
      down_limit_(std::move(spec.max_down), size()),
      observer_(spec.story ? observer_of(spec.story) : nullptr) {
  env_.choices.set_overrides(std::move(spec.overrides));
  transport_.network().reset(size(), std::move(spec.network));
  connect_machines(std::move(spec.machines));
  install_rules(std::move(spec.faults));
  for (NodeId node(0); node.value < size(); ++node.value) {
    if (disks_.of(node) != nullptr) configure_disk(node, spec.disk);
  }
}

bool World::step(Time end) {
  if (observer_ && observer_->is_waiting() && observer().wake(*this)) return true;
  for (uint32_t slot = 0; env_.queue.take(end, slot);) {
    if (env_.queue.exceeds_cache()) prefetch();
    const Pending& pending = env_.queue[slot];
    if (pending.kind == PendingKind::timer && !timers_.is_due(env_, slot)) continue;
    env_.queue.advance_to(pending.time);
    pending.kind == PendingKind::message ? deliver(slot) : dispatch(slot);
    return true;
  }
  if (end != Time::max()) env_.queue.advance_to(end);
  return false;
}

// With many events in flight each one's memory is cold: ask for what the next few will touch. One
// thing leads to the next, so that there are three stages, each for events that are nearer.
void World::prefetch() {
  const bool anew = env_.queue.refilled();  // then nothing was asked for yet
  const auto stage = [&](size_t ahead, auto&& ask) {
    for (size_t i = anew ? 0 : ahead; i <= ahead; ++i) {
      const Pending* event = env_.queue.peek(i);
      if (event == nullptr) return;
      ask(*event);
    }
  };
  stage(12, [](const Pending& event) { prefetch_object(event); });
  stage(6, [&](const Pending& event) {
    event.payload.prefetch();
    if (!event.node.valid()) return;
    population_.prefetch(event.node);
    transport_.network().prefetch(event.node);
    prefetch_line(&timers_.of(event.node));
  });
  stage(3, [&](const Pending& event) {
    if (!event.node.valid()) return;
    population_.prefetch_state(event.node);
    const std::vector<TimerSlot>& timers = timers_.of(event.node).slots();
    if (!timers.empty()) prefetch_line(timers.data());  // null would cost a walk of the page tables
  });
}

// Handles the event and frees its slot, unless it is put off.
void World::dispatch(uint32_t slot) {
  Pending& pending = env_.queue[slot];
  switch (pending.kind) {
    case PendingKind::message:
      return deliver(slot);
    case PendingKind::timer:
      return fire_timer(slot);
    case PendingKind::disk_write: {
      if (defer(pending, slot)) return;
      const NodeId node = pending.node;
      const bool current = pending.incarnation == population_.status(node).incarnation;
      env_.queue.release(slot);
      if (!current || !population_.status(node).up) return;
      handle(node, [&] { finish_write(node, *disks_.of(node)); });
      return;
    }
    case PendingKind::strike:
      return strike(slot);
    case PendingKind::undo:
      return pending.flags == kMaintenanceOrder ? follow_order(slot) : undo(slot);
    case PendingKind::restart: {
      if (pending.flags == kProgramExit) return finish_exit(slot);
      const NodeId node = pending.node;
      const bool current = pending.incarnation == population_.status(node).incarnation;
      env_.queue.release(slot);
      if (current &&
          (env_.rules.has(quirk::faults_end_together) || !active_.affects(LayerKind::crash, node)))
        restart(node);
      return;
    }
    case PendingKind::none:
      return;
  }
}

// A paused node's events wait for it to resume.
bool World::defer(Pending& pending, uint32_t slot) {
  const Population::Status& status = population_.status(pending.node);
  if (!status.paused || !status.up) return false;
  env_.queue.park(slot);
  return true;
}

// Why a message that has arrived is not handled now: its receiver is down, cut off, paused or slow.
bool World::keep_back(uint32_t slot) {
  Pending& pending = env_.queue[slot];
  const NodeId node = pending.node;
  const Population::Status& status = population_.status(node);
  const bool arrived = (pending.flags & kArrived) != 0;
  const bool down = !status.up && !status.kernel_up;
  const bool forgotten = down || (arrived && pending.incarnation != status.incarnation);
  // What has arrived at a node that is paused or slow is safe from a cut; but once everything is
  // healed, nothing of those outside the core has effects any more.
  const bool cut = (!arrived || faults_.stopped()) && pending.from != node &&
                   transport_.network().cut_at_arrival(pending.from, node);
  if (forgotten || cut) {
    const DropCause cause = forgotten ? DropCause::receiver_down : DropCause::partition;
    transport_.note_dropped(env_, pending, cause, false);
    if (!forgotten && faults_.stopped())
      note_stopped_drop(env_.trace, pending.from, is_up(pending.from));
    if (down && hosts_program(node)) answer_without_power(Pending(pending));
    env_.queue.release(slot);
    return true;
  }
  if (status.slow && transport_.awaits_downlink(env_, slot)) return true;
  pending.flags |= kArrived;
  pending.incarnation = status.incarnation;
  if (status.paused) return defer(pending, slot);
  return status.slow && slow_nodes_.awaits_service(env_, slot);
}

void World::deliver(uint32_t slot) {
  const NodeId node = env_.queue[slot].node;
  const NodeId from = env_.queue[slot].from;
  const bool usual = population_.status(node).usual() &&
                     !transport_.network().cuts().touches(from, node) &&
                     (env_.queue[slot].flags & (kArrived | kAwaited)) == 0;
  if (!usual) {
    if (keep_back(slot)) return;
    if ((env_.queue[slot].flags & kAwaited) != 0 && !note_delivery(slot)) return;
    SIM_ASSERT(is_up(node) || population_.status(node).kernel_up);
  }
  Pending& pending = env_.queue[slot];  // a trigger may have moved the pool
  transport_.note_delivered(env_, pending);
  const Payload payload = std::move(pending.payload);
  NodeTable& table = population_.table(node);
  const CtxSource sight = window(node, pending.channel);
  const NodeId sender = groups()[pending.channel].inside(from);
  env_.queue.recycle(slot);
  handle(node, [&] {
    if (!HandlerCall{table, population_.slot(node), sight}.deliver(payload, sender)) {
      transport_.note_unhandled(table.kind(), payload);
    }
    if (step_triggers_.watches_steps()) note_step(node, HandlerStep::Cause::message, &payload);
    if (!usual && !is_up(node)) settle_killed_node(effects_, disks_.of(node), now());
  });
}

void World::fire_timer(uint32_t slot) {
  Pending& pending = env_.queue[slot];
  if (defer(pending, slot)) return;
  const NodeId node = pending.node;
  SIM_ASSERT(is_up(node));
  const TimerSlot& timer = timers_.fire(env_, slot);
  const uint8_t name = timer.name;
  const uint64_t key = timer.key;
  NodeTable& table = population_.table(node);
  const CtxSource sight = window(node, timer.channel);
  if (observer_) observer().on_handler();
  handle(node, [&] {
    HandlerCall{table, population_.slot(node), sight}.timer(name, key);
    if (step_triggers_.watches_steps()) note_step(node, HandlerStep::Cause::timer, nullptr, name);
  });
}

void World::expire_timer(NodeId node, uint32_t place) { timers_.move(env_, node, place, now()); }

void World::act(NodeId node, const ActionCall* call) {
  SIM_ASSERT(is_up(node));
  const CtxSource source = window(node, group(node));
  if (observer_) observer().on_handler();
  handle(node, [&] {
    HandlerCall{population_.table(node), slot(node), source}.act(call);
    note_other_call();
  });
}

Digest128 World::final_digest() const {
  if (!env_.trace.has_digest()) return {};
  Trace ended = env_.trace;
  Encoder state;
  for (uint32_t i = 0; i < population_.size(); ++i) {
    state.clear();
    population_.table(NodeId(i)).encode(population_.slot(NodeId(i)), state);
    if (const Durable* contents = disk_contents(NodeId(i))) contents->encode(state);
    ended.append_state(state);
  }
  return ended.digest();
}

}  // namespace ordain
