#include "sim/world/parts/transport.h"

#include <algorithm>
#include <set>
#include <utility>

#include "sim/base/quirks/simulator.h"

namespace ordain::detail {
namespace {

LinkConfig without_faults(LinkConfig link) {
  link.loss = link.duplicate = link.corrupt = Ratio{};
  link.bursts = {};
  link.queue = 0;
  return link;
}

NodeSet without_node(const NodeSet& set, NodeId removed, uint32_t nodes) {
  NodeSet out(nodes);
  for (NodeId node(0); node.value < nodes; ++node.value) {
    if (node != removed && set.contains(node)) out.insert(node);
  }
  return out;
}

}  // namespace

void Transport::apply_fate(Environment& env, NodeId from, Effect& send, const Fate& fate) {
  if (fate.dropped) {
    ++counts_.dropped;
    if (fate.cause != DropCause::partition) ++counts_.lost;
    if (fate.cause == DropCause::checksum) ++counts_.rejected;
    return env.trace.message(env.now(), EventKind::drop, static_cast<uint8_t>(fate.cause),
                             send.channel, send.to, from, fate.number, 0, send.payload);
  }
  const auto trace = [&](EventKind kind, Duration delay) {
    env.trace.message(env.now(), kind, 0, send.channel, from, send.to, fate.number,
                      static_cast<uint64_t>(delay.ns), send.payload);
  };
  if (fate.corrupted) {
    send.payload = send.payload.corrupted(fate.random);
    trace(EventKind::corrupt, {});
    env.count_fault("corrupt");
  }
  if (fate.held) {
    network_.cuts().note_use(from, send.to, CutMode::hold);
    trace(EventKind::hold, {});
  }
  if (fate.duplicated) {
    ++counts_.duplicated;
    trace(EventKind::duplicate, fate.duplicate_delay);
  }
}

uint32_t Transport::duplicate(Environment& env, const Pending& message, Duration delay) {
  ++counts_.duplicated;
  env.trace.message(env.now(), EventKind::duplicate, 1, message.channel, message.from, message.node,
                    message.number, static_cast<uint64_t>(delay.ns), message.payload);
  return transmit(env, message.from, message.node, message.channel, message.payload, message.number,
                  delay, message.flags | kCopy);
}

bool Transport::awaits_downlink(Environment& env, uint32_t slot) {
  Pending& message = env.queue[slot];
  if ((message.flags & kReceived) != 0 || message.from == message.node) return false;
  message.flags |= kReceived;
  const Time whole =
      network_.received(message.from, message.node, message.payload.bytes(), env.now());
  if (whole > env.now()) env.queue.requeue(slot, whole);
  return whole > env.now();
}

[[gnu::cold, gnu::noinline]] void Transport::note_unhandled(std::string_view receiver,
                                                            const Payload& message) {
  ++unhandled_[{std::string(receiver), std::string(message.name())}];
}

void Transport::note_dropped(Environment& env, const Pending& message, DropCause cause,
                             bool is_chosen) {
  ++counts_.dropped;
  SIM_ASSERT(counts_.delivered + counts_.dropped <= counts_.sent + counts_.duplicated);
  env.trace.message(env.now(), EventKind::drop, static_cast<uint8_t>(cause), message.channel,
                    message.node, message.from, message.number, is_chosen ? 1 : 0, message.payload);
  if (cause == DropCause::partition)
    network_.cuts().note_use(message.from, message.node, CutMode::drop);
}

void Transport::note_selected(Environment& env, const Pending& message) {
  ++counts_.selected;
  note_dropped(env, message, DropCause::loss, true);
}

void Transport::hold(Environment& env, uint32_t slot, HeldBy cause) {
  Pending& message = held_.emplace_back(HeldMessage{env.queue[slot]});
  env.queue.release(slot);
  if (cause == HeldBy::link) network_.cuts().note_use(message.from, message.node, CutMode::hold);
  if (cause == HeldBy::selection) may_hold_out_of_order_ = true;
  if (cause == HeldBy::name) message.flags |= kHeldByName;
  env.trace.message(env.now(), EventKind::hold, 0, message.channel, message.from, message.node,
                    message.number, 0, message.payload);
}

// Doing so when the hold begins keeps them ahead of those sent during it, as a FIFO link requires.
void Transport::hold_messages_on_held_links(Environment& env) {
  if (env.rules.has(quirk::hold_misses_messages_in_flight)) return;
  const auto is_caught = [&](const Pending& message) {
    return is_on_a_link(message) && network_.cuts().held(message.from, message.node);
  };
  for (const uint32_t slot : env.queue.find(PendingKind::message, is_caught))
    hold(env, slot, HeldBy::link);
}

void Transport::edit_held(const std::function<bool(Pending&)>& edit) {
  for (HeldMessage& held : std::exchange(held_, {})) {
    if (edit(held)) held_.push_back(std::move(held));
  }
}

// A message that was sent during the hold takes its delay from now. One that was caught in flight
// arrives when it was due, or now.
void Transport::release(Environment& env, const EventFilter& stays,
                        const std::function<void(uint32_t)>& on_queued) {
  std::vector<HeldMessage> all = std::exchange(held_, {});
  if (may_hold_out_of_order_) {
    std::stable_sort(all.begin(), all.end(),
                     [](const Pending& a, const Pending& b) { return a.number < b.number; });
  }
  const Time now = env.now();
  for (HeldMessage& held : all) {
    if (network_.cuts().held(held.from, held.node) || stays(held)) {
      held_.push_back(std::move(held));
      continue;
    }
    const Duration delay = held.delay ? network_.after_hold(held.from, held.node, now, *held.delay)
                                      : std::max(held.time, now) - now;
    on_queued(transmit(env, held.from, held.node, held.channel, std::move(held.payload),
                       held.number, delay, held.flags));
  }
}

// A partition without further links has healed.
void Transport::restore_link(Environment& env, NodeId from, NodeId to, uint32_t nodes) {
  Cuts& cuts = network_.cuts();
  const std::vector<Cut> before = cuts.in_force();
  std::set<uint64_t> healed;
  const auto keep = [&](Cut cut) {
    if (!cut.from.empty() && !cut.to.empty()) cuts.add(std::move(cut));
  };
  for (const CutMode mode : {CutMode::drop, CutMode::hold}) cuts.clear(mode);
  for (const Cut& cut : before) {
    if (cut.mode != CutMode::drop || !cut.from.contains(from) || !cut.to.contains(to)) {
      keep(cut);
      continue;
    }
    healed.insert(cut.id);
    keep({cut.id, cut.mode, without_node(cut.from, from, nodes), cut.to});
    keep({cut.id, cut.mode, NodeSet(nodes, {from}), without_node(cut.to, to, nodes)});
  }
  for (const Cut& cut : cuts.in_force()) healed.erase(cut.id);
  for (const uint64_t id : healed) env.trace.plain(env.now(), EventKind::heal, 0, kNoNode, id, 0);
}

// The links keep their configured delays, order and bandwidth.
void Transport::repair_links() {
  NetworkConfig sound;
  sound.all = without_faults(network_.config().all);
  for (const LinkRule& rule : network_.config().links) {
    if (rule.id != 0) continue;  // a fault has added it
    sound.links.push_back({rule.from, rule.to, without_faults(rule.config), 0, rule.settings});
  }
  network_.set_config(std::move(sound));
}

void Transport::hasten(Environment& env) {
  if (env.rules.has(quirk::delays_outlast_faults)) return;
  const auto deadline = [&](const Pending& message) {
    return network_.arrival_deadline(message.from, message.node, env.now()).value_or(Time::max());
  };
  const auto is_late = [&](const Pending& message) {
    return (message.flags & kArrived) == 0 &&
           !network_.cut_at_arrival(message.from, message.node) && message.time > deadline(message);
  };
  for (const uint32_t slot : env.queue.find(PendingKind::message, is_late))
    env.queue.requeue(slot, deadline(env.queue[slot]));
  network_.clear_backlogs(env.now());
}

}  // namespace ordain::detail
