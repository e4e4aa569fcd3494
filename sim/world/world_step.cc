// How a world moves: the queue's next event, and its delivery to a node.
#include <algorithm>

#include "sim/base/quirks/simulator.h"
#include "sim/story/story_director.h"
#include "sim/world/handler_call.h"
#include "sim/world/killed_node.h"
#include "sim/world/message_faults.h"
#include "sim/world/stopped_drop.h"
#include "sim/world/world.h"

namespace ordain {
namespace {

constexpr uint32_t kPrefetchFrom = 4096;  // events; fewer stay in the cache by themselves

}  // namespace

World::World(std::vector<std::unique_ptr<NodeTable>> tables, WorldSpec spec, uint64_t seed)
    : groups_(std::make_shared<const Groups>(std::move(spec.groups))),
      population_(std::move(tables), *groups_),
      choices_(seed),
      clock_config_(std::move(spec.clocks)),
      disk_config_(std::move(spec.disk)),
      machines_(std::move(spec.machines)),
      max_down_(std::move(spec.max_down)),
      engine_rules_(spec.semantics) {
  const uint32_t nodes = population_.size();
  leaders_.resize(groups_->size());
  for (size_t i = 0; i < spec.leader_facts.size(); ++i) leaders_.at(i).fact = spec.leader_facts[i];
  choices_.set_overrides(std::move(spec.overrides));
  network_.reset(nodes, std::move(spec.network));
  connect_machines();
  if (spec.story) {
    for (const FaultRule& rule : spec.story->rules) {
      if (entry_of_rule(rule.id) < spec.story->written()) spec.faults.push_back(rule);
    }
    StoryDirector::install(*this, spec.story);
  }
  faults_.reset(std::move(spec.faults));
  MessageFaults::install(*this);
  for (uint32_t place = 0; place < faults_.rules().size(); ++place) {
    if (!faults_.rules()[place].trigger.step.empty()) watch_step_rule(place);
  }
  timers_.resize(nodes);
  damaged_.assign(nodes, 0);
  program_groups_ = std::move(spec.program_groups);
  if (!program_groups_.empty()) program_machines_.resize(nodes);
  if (max_down_.nodes != MaxDown::kUnlimited || !max_down_.recovering_until.empty()) {
    recovered_at_.resize(nodes);
  }
  for (uint32_t i = 0; i < nodes; ++i) {
    if (!population_.table(NodeId(i)).uses_disk()) continue;
    if (disk_index_.empty()) disk_index_.assign(nodes, ~uint32_t{0});
    disk_index_[i] = static_cast<uint32_t>(disks_.size());
    disks_.emplace_back();
    configure_disk(NodeId(i), disk_config_);
  }
}

bool World::step(Time end) {
  if (story_ && !story_->firings.empty() && StoryDirector(*this).wake()) return true;
  EventQueue::Entry entry;
  while (queue_.take(static_cast<uint64_t>(end.ns), entry)) {
    if (queue_.size() >= kPrefetchFrom) prefetch();
    const auto slot = static_cast<uint32_t>(entry.order & kSlotMask);
    Pending& pending = pool_[slot];
    if (pending.order != entry.order || pending.kind == PendingKind::none) continue;
    if (pending.kind == PendingKind::timer && !timer_is_due(slot)) continue;
    now_ = pending.time > now_ ? pending.time : now_;
    pending.kind == PendingKind::message ? deliver(slot) : dispatch(slot);
    return true;
  }
  if (end != Time::max() && end > now_) now_ = end;
  return false;
}

// With many events in flight each one's memory is cold: ask for what the next few will touch. One
// thing leads to the next, so that there are three stages, each for events that are nearer.
void World::prefetch() {
  const bool anew = queue_.refilled();  // then nothing was asked for yet
  const auto stage = [&](size_t ahead, auto&& ask) {
    for (size_t i = anew ? 0 : ahead; i <= ahead; ++i) {
      const EventQueue::Entry* entry = queue_.peek(i);
      if (entry == nullptr) return;
      ask(pool_[static_cast<uint32_t>(entry->order & kSlotMask)]);
    }
  };
  stage(12, [](const Pending& event) { prefetch_object(event); });
  stage(6, [&](const Pending& event) {
    event.payload.prefetch();
    if (!event.node.valid()) return;
    population_.prefetch(event.node);
    network_.prefetch(event.node);
    prefetch_line(&timers_[event.node.value]);
  });
  stage(3, [&](const Pending& event) {
    if (!event.node.valid()) return;
    population_.prefetch_state(event.node);
    const std::vector<TimerSlot>& timers = timers_[event.node.value].slots();
    if (!timers.empty()) prefetch_line(timers.data());  // null would cost a walk of the page tables
  });
}

// A timer's queue entry that comes up before the timer's deadline has moved on with it; one whose
// timer was cancelled is forgotten.
bool World::timer_is_due(uint32_t slot) {
  Pending& pending = pool_[slot];
  TimerSlot& timer = timers_[pending.node.value][static_cast<uint32_t>(pending.number)];
  if (timer.armed() && timer.deadline <= pending.time) return true;
  if (timer.armed()) {
    timer.queued_for = timer.deadline;
    requeue(slot, timer.deadline);
  } else {
    timer.pending = TimerSlot::kNone;
    pool_.release(slot);
  }
  return false;
}

// Handles the event and frees its slot, unless it is put off.
void World::dispatch(uint32_t slot) {
  Pending& pending = pool_[slot];
  switch (pending.kind) {
    case PendingKind::message:
      return deliver(slot);
    case PendingKind::timer:
      return fire_timer(slot);
    case PendingKind::disk_write: {
      if (defer(pending, slot)) return;
      const NodeId node = pending.node;
      const bool current = pending.incarnation == population_.status(node).incarnation;
      pool_.release(slot);
      if (!current || !population_.status(node).up) return;
      handle(node, [&] { finish_write(node, *disk_of(node)); });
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
      pool_.release(slot);
      if (current &&
          (engine_rules_.has(quirk::faults_end_together) || !layers_.any(LayerKind::crash, node)))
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
  parked_[pending.node.value].push_back(slot);
  return true;
}

// Whether the message has still to pass the receiver's downlink.
bool World::is_coming_in(uint32_t slot) {
  Pending& pending = pool_[slot];
  if ((pending.flags & kReceived) != 0 || pending.from == pending.node) return false;
  pending.flags |= kReceived;
  const uint32_t bytes = pending.payload.bytes();
  const Time whole = network_.received(pending.from, pending.node, bytes, now_);
  if (whole > now_) requeue(slot, whole);
  return whole > now_;
}

// Why a message that has arrived is not handled now: its receiver is down, cut off, paused or slow.
bool World::keep_back(uint32_t slot) {
  Pending& pending = pool_[slot];
  const NodeId node = pending.node;
  const Population::Status& status = population_.status(node);
  const bool arrived = (pending.flags & kArrived) != 0;
  const bool down = !status.up && !status.kernel_up;
  const bool forgotten = down || (arrived && pending.incarnation != status.incarnation);
  // What has arrived at a node that is paused or slow is safe from a cut; but once everything is
  // healed, nothing of those outside the core has effects any more.
  const bool cut = (!arrived || faults_.stopped()) && pending.from != node &&
                   network_.cut_at_arrival(pending.from, node);
  if (forgotten || cut) {
    const DropCause cause = forgotten ? DropCause::receiver_down : DropCause::partition;
    trace_.message(now_, EventKind::drop, static_cast<uint8_t>(cause), pending.channel, node,
                   pending.from, pending.number, 0, pending.payload);
    if (!forgotten) network_.cuts().note_use(pending.from, node, CutMode::drop);
    if (!forgotten && faults_.stopped())
      note_stopped_drop(trace_, pending.from, is_up(pending.from));
    ++messages_.dropped;
    if (down && hosts_program(node)) answer_without_power(Pending(pending));
    pool_.release(slot);
    return true;
  }
  if (status.slow && is_coming_in(slot)) return true;
  pending.flags |= kArrived;
  pending.incarnation = status.incarnation;
  if (status.paused) return defer(pending, slot);
  if (!status.slow || (pending.flags & kServed) != 0) return false;
  pending.flags |= kServed;  // wait for the node's slow processor
  if (slowness_.empty() || slowness_[node.value].service_time.ns == 0) return false;
  Slowness& slow = slowness_[node.value];
  slow.busy_until = std::max(slow.busy_until, now_) + slow.service_time;
  requeue(slot, slow.busy_until);
  return true;
}

void World::deliver(uint32_t slot) {
  const NodeId node = pool_[slot].node;
  const NodeId from = pool_[slot].from;
  const bool usual = population_.status(node).usual() && !network_.cuts().touches(from, node) &&
                     (pool_[slot].flags & (kArrived | kAwaited)) == 0;
  if (!usual) {
    if (keep_back(slot)) return;
    if ((pool_[slot].flags & kAwaited) != 0 && !MessageFaults(*this).note_delivery(slot)) return;
  }
  Pending& pending = pool_[slot];  // a trigger may have moved the pool
  ++messages_.delivered;
  trace_.message(now_, EventKind::deliver, 0, pending.channel, node, from, pending.number,
                 pending.flags & kCopy, pending.payload);
  const Payload payload = std::move(pending.payload);
  NodeTable& table = population_.table(node);
  const CtxSource sight = window(node, pending.channel);
  const NodeId sender = (*groups_)[pending.channel].inside(from);
  pool_.recycle(slot);
  handle(node, [&] {
    if (!HandlerCall{table, population_.slot(node), sight}.deliver(payload, sender)) {
      count_unhandled(table, payload);
    }
    if (watches_steps_) note_step(node, HandlerStep::Cause::message, &payload);
    if (!usual && !is_up(node)) settle_killed_node(effects_, disk_of(node), now_);
  });
}

[[gnu::cold, gnu::noinline]] void World::count_unhandled(const NodeTable& receiver,
                                                         const Payload& message) {
  ++unhandled_[{std::string(receiver.kind()), std::string(message.name())}];
}

void World::fire_timer(uint32_t slot) {
  Pending& pending = pool_[slot];
  if (defer(pending, slot)) return;
  const NodeId node = pending.node;
  const auto place = static_cast<uint32_t>(pending.number);
  TimerSlot& timer = timers_[node.value][place];
  const bool worked = timer.state == TimerSlot::State::work;
  const Duration cost = worked ? processors_of(node).finish(node, place) : Duration{};
  timer.state = TimerSlot::State::idle;
  timer.pending = TimerSlot::kNone;
  const uint8_t name = timer.name;
  const uint64_t key = timer.key;
  const uint16_t channel = timer.channel;
  pool_.release(slot);
  trace_.plain(now_, EventKind::timer, name, node, key, static_cast<uint64_t>(cost.ns), channel);
  NodeTable& table = population_.table(node);
  const CtxSource sight = window(node, channel);
  if (story_) StoryDirector(*this).note_handler();
  handle(node, [&] {
    HandlerCall{table, population_.slot(node), sight}.timer(name, key);
    if (watches_steps_) note_step(node, HandlerStep::Cause::timer, nullptr, name);
  });
}

Digest128 World::final_digest() const {
  Trace ended = trace_;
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
