// Passes the messages that need more than a delay through the transport, triggers and faults.
#include "sim/base/quirks/simulator.h"
#include "sim/base/strings.h"
#include "sim/world/message_in_flight.h"
#include "sim/world/parts/message_faults.h"
#include "sim/world/parts/message_triggers.h"
#include "sim/world/stopped_drop.h"
#include "sim/world/world.h"
#include "sim/world/world_observer.h"

namespace ordain {
namespace {

// Counts a message for each of the observer's link faults that applies to it. A rule that recurs
// has its count in its first fault.
void count_under_link_faults(const Network& network, NodeId from, NodeId to,
                             detail::ActiveFaults& faults) {
  for (const LinkRule& link : network.config().links) {
    if (link.id < StrikeId{kFirstObservedRule, 0}.packed()) continue;
    if (!is_listed(from, link.from) || !is_listed(to, link.to)) continue;
    for (uint32_t index = 0; index < faults.all().size(); ++index) {
      if (faults[index].id.packed() >> 32 != link.id >> 32) continue;
      ++faults[index].messages;
      break;
    }
  }
}

}  // namespace

// Only the observer sees such a message. It waits in the node's memory, so a crash discards it.
void World::send_to_self(Effect& effect) {
  const auto on_sent = [&](uint32_t number) -> uint8_t {
    return observer_ ? note_send(effect.to, effect, number) : 0;
  };
  const Duration delay = transport_.network().send_to_self(effect.to, env_.choices);
  const uint32_t slot = transport_.send_to_self(env_, effect, delay, on_sent);
  Pending& sent = env_.queue[slot];
  if (delay.ns > 0) sent.flags |= kPostponed;
  if (env_.rules.has(quirk::own_messages_survive_crashes)) return;
  sent.flags |= kArrived;
  sent.incarnation = incarnation(sent.node);
}

// The message waits while the node is paused, and is lost if its process ends first.
void World::notify(NodeId node, Payload message) {
  Effect effect;
  effect.to = node;
  effect.payload = std::move(message);
  const uint32_t slot =
      transport_.send_to_self(env_, effect, {}, [](uint32_t) { return kArrived; });
  env_.queue[slot].incarnation = incarnation(node);
}

void World::send_unusual(NodeId node, Effect& effect) {
  const auto on_sent = [&](uint32_t number) { return note_send(node, effect, number); };
  const auto on_queued = [&](uint32_t slot) {
    if (message_faults_ && !message_faults_->is_idle()) intercept(slot);
  };
  if (observer_) count_under_link_faults(transport_.network(), node, effect.to, active_);
  const bool is_cut = transport_.send(env_, node, effect, on_sent, on_queued);
  if (is_cut && has_healed()) note_stopped_drop(env_.trace, node, is_up(node));
}

detail::Links World::links() { return {env_, transport_, active_, population_}; }

void World::intercept(uint32_t slot) {
  for (const StrikeId id : detail::unshared(message_faults_).intercept(links(), slot))
    schedule_strike({id, now(), kNoNode, true});
}

void World::release_held() {
  const auto stays = [&](const Pending& message) {
    return ((message.flags & kHeldByName) != 0 && !has_healed()) ||
           (message_faults_ && message_faults_->holds(message));
  };
  transport_.release(env_, stays, [&](uint32_t slot) {
    if (message_faults_) intercept(slot);
  });
}

void World::change_message(const MessageChange& change) {
  using Kind = MessageChange::Kind;
  if (change.kind == Kind::repeat) {
    const bool is_awaited = message_triggers_ && message_triggers_->has_rules();
    const Pending original{.payload = change.payload,
                           .number = change.number,
                           .time = now(),
                           .node = change.to,
                           .from = change.from,
                           .flags = is_awaited ? kAwaited : uint8_t{0},
                           .channel = change.channel};
    transport_.duplicate(env_, original, change.arrival - now());
    return;
  }
  const auto is_meant = [&](const Pending& message) {
    return (message.flags & kArrived) == 0 &&
           detail::name_in_flight(message) == std::tie(change.from, change.to, change.number);
  };
  transport_.edit_held([&](Pending& message) {
    if (!is_meant(message)) return true;
    if (change.kind == Kind::release) message.flags &= ~kHeldByName;
    if (change.kind == Kind::drop) transport_.note_selected(env_, message);
    return change.kind != Kind::drop;
  });
  for (const uint32_t slot : env_.queue.find(PendingKind::message, is_meant)) {
    if (change.kind == Kind::hold) transport_.hold(env_, slot, detail::Transport::HeldBy::name);
    if (change.kind != Kind::drop) continue;
    transport_.note_selected(env_, env_.queue[slot]);
    env_.queue.release(slot);
  }
  if (change.kind != Kind::hold) release_held();
  if (change.kind != Kind::release) env_.count_fault(change.kind == Kind::drop ? "drop" : "hold");
}

void World::restore_link(NodeId from, NodeId to) {
  transport_.restore_link(env_, from, to, size());
}

std::vector<MessageInFlight> World::messages_in_flight() const {
  std::vector<MessageInFlight> out;
  for (const uint32_t slot : env_.queue.find(PendingKind::message, detail::is_on_a_link)) {
    const Pending& one = env_.queue[slot];
    out.push_back({one.from, one.node, one.number, one.payload, one.time, false, one.order});
  }
  for (const detail::HeldMessage& held : transport_.held()) {
    const Time due = held.delay ? now() + *held.delay : held.time;
    out.push_back({held.from, held.node, held.number, held.payload, due, true});
    out.back().is_held_by_number = (held.flags & kHeldByName) != 0;
    if (!message_faults_) continue;
    for (const uint32_t index : message_faults_->holders(held))
      out.back().holders.push_back(struck()[index].id.rule);
  }
  return out;
}

}  // namespace ordain
