// Carries messages from their senders into the queue, and accounts for each of them: a message or
// its copy is in the queue, held, delivered or dropped.
#pragma once

#include "sim/core/effect.h"
#include "sim/net/message_counts.h"
#include "sim/net/network.h"
#include "sim/world/parts/environment.h"

namespace ordain {

namespace detail {

struct HeldMessage : Pending {
  // Unset if it was in flight when the hold began. It is then still due at its `time`.
  std::optional<Duration> delay{};
};

inline bool is_on_a_link(const Pending& message) {
  return (message.flags & kArrived) == 0 && message.from != message.node;
}

class Transport {
 public:
  Network& network() { return network_; }
  const Network& network() const { return network_; }
  const MessageCounts& counts() const { return counts_; }
  const UnhandledMessages& unhandled() const { return unhandled_; }

  // Sends over a link that nothing disturbs or watches. Returns false for any other link.
  [[gnu::always_inline]] bool send_usual(Environment& env, NodeId from, Effect& send) {
    uint32_t number = 0;
    Duration delay;
    if (!network_.send_usual(from, send.to, env.choices, number, delay)) return false;
    note_sent(env, from, send, number, delay);
    transmit(env, from, send.to, send.channel, std::move(send.payload), number, delay, 0);
    return true;
  }
  // Sends over any link. `on_sent(number)` returns the message's flags, and `on_queued(slot)`
  // follows each copy that enters the queue. Returns whether a partition has dropped the message.
  template <class OnSent, class OnQueued>
  bool send(Environment& env, NodeId from, Effect& send, OnSent on_sent, OnQueued on_queued);
  // A node's message to itself uses no link. Returns its slot.
  template <class OnSent>
  uint32_t send_to_self(Environment& env, Effect& send, Duration delay, OnSent on_sent) {
    note_sent(env, send.to, send, 0, delay);
    const uint8_t flags = on_sent(0);
    return transmit(env, send.to, send.to, send.channel, std::move(send.payload), 0, delay, flags);
  }
  // Returns the slot of the copy.
  uint32_t duplicate(Environment& env, const Pending& message, Duration delay);

  // Returns whether the message was queued again, to pass its receiver's downlink.
  bool awaits_downlink(Environment& env, uint32_t slot);
  [[gnu::always_inline]] void note_delivered(Environment& env, const Pending& message) {
    ++counts_.delivered;
    env.trace.message(env.now(), EventKind::deliver, 0, message.channel, message.node, message.from,
                      message.number, message.flags & kCopy, message.payload);
  }
  void note_unhandled(std::string_view receiver, const Payload& message);
  // The caller removes the message. It `is_chosen` if a fault has aimed at it.
  void note_dropped(Environment& env, const Pending& message, DropCause cause, bool is_chosen);
  // The same for the fault `drop`.
  void note_selected(Environment& env, const Pending& message);
  void note_delayed() { ++counts_.delayed; }

  enum class HeldBy : uint8_t { link, selection, name };
  void hold(Environment& env, uint32_t slot, HeldBy cause);
  void hold_messages_on_held_links(Environment& env);
  const std::vector<HeldMessage>& held() const { return held_; }
  // Lets `edit` change each held message, and removes those for which it returns false.
  void edit_held(const std::function<bool(Pending&)>& edit);
  // Queues the held messages, unless their link is held or `stays` accepts them.
  void release(Environment& env, const EventFilter& stays,
               const std::function<void(uint32_t)>& on_queued);

  // Takes one link out of every partition.
  void restore_link(Environment& env, NodeId from, NodeId to, uint32_t nodes);
  // Ends loss, duplication, corruption and the faults on links. Cuts are not affected.
  void repair_links();
  // Lets each message in flight arrive within the longest configured delay of its link.
  void hasten(Environment& env);

 private:
  [[gnu::always_inline]] void note_sent(Environment& env, NodeId from, const Effect& send,
                                        uint32_t number, Duration delay) {
    ++counts_.sent;
    env.trace.message(env.now(), EventKind::send, 0, send.channel, from, send.to, number,
                      static_cast<uint64_t>(delay.ns), send.payload);
  }
  [[gnu::always_inline]] static uint32_t transmit(Environment& env, NodeId from, NodeId to,
                                                  uint16_t channel, Payload payload,
                                                  uint64_t number, Duration delay, uint8_t flags) {
    const uint32_t slot = env.queue.schedule(env.now() + delay, PendingKind::message, to);
    Pending& pending = env.queue[slot];
    pending.payload = std::move(payload);
    pending.from = from;
    pending.number = number;
    pending.channel = channel;
    pending.flags = flags;
    return slot;
  }
  // Traces and counts what the network has done to the message, and corrupts it.
  void apply_fate(Environment& env, NodeId from, Effect& send, const Fate& fate);

  Network network_;
  MessageCounts counts_;
  UnhandledMessages unhandled_;
  std::vector<HeldMessage> held_;
  bool may_hold_out_of_order_ = false;
};

template <class OnSent, class OnQueued>
bool Transport::send(Environment& env, NodeId from, Effect& send, OnSent on_sent,
                     OnQueued on_queued) {
  const uint32_t bytes = network_.limits_bandwidth() ? send.payload.bytes() : 0;
  const Fate fate = network_.send(from, send.to, bytes, env.now(), env.choices);
  note_sent(env, from, send, fate.number, fate.dropped ? Duration{} : fate.delay);
  const uint8_t awaited = on_sent(fate.number);
  if (fate.dropped || fate.corrupted || fate.held || fate.duplicated)
    apply_fate(env, from, send, fate);
  if (fate.dropped) return fate.cause == DropCause::partition;
  const auto forward = [&](Payload payload, Duration delay, uint8_t flags) {
    if (fate.held) {
      held_.push_back({{std::move(payload),
                        0,
                        fate.number,
                        {},
                        send.to,
                        from,
                        0,
                        PendingKind::message,
                        flags,
                        send.channel},
                       delay});
    } else {
      on_queued(transmit(env, from, send.to, send.channel, std::move(payload), fate.number, delay,
                         flags));
    }
  };
  if (fate.duplicated) forward(send.payload, fate.duplicate_delay, kCopy | awaited);
  forward(std::move(send.payload), fate.delay, awaited);
  return false;
}

}  // namespace detail
}  // namespace ordain
