// The rules that wait for a message, and each node's latest sends, which a crash may interrupt.
// Only a world whose rules involve messages has this part.
#pragma once

#include <utility>

#include "sim/fault/fault_engine.h"
#include "sim/world/parts/message_faults.h"

namespace ordain::detail {

// The sending or the receipt of a message.
struct MessageEvent {
  bool is_receipt;
  NodeId from, to;
  uint16_t channel;
  const Payload& payload;

  NodeId node() const { return is_receipt ? to : from; }
  NodeId peer() const { return is_receipt ? from : to; }
};

class MessageTriggers {
 public:
  MessageTriggers(const std::vector<FaultRule>& rules, uint32_t nodes);

  bool has_rules() const { return has_rules_; }
  void note_send(Time now, NodeId from, NodeId to, uint32_t number);
  // Returns whether an arriving message was queued again, behind a fault that is due first.
  bool yields_to_fault(Scheduler& queue, uint32_t slot) const;
  // Calls `count(place)` for each matching rule that `admits(rule)` accepts, once for each handler.
  // That returns the injection that it has scheduled, if any. `delivered` counts all deliveries.
  template <class Admits, class Count>
  void match(const Environment& env, const std::vector<FaultRule>& rules, const MessageEvent& event,
             uint64_t delivered, Admits admits, Count count);

  // Drops the messages that the crash keeps from leaving the node, and adds their receivers to
  // `missed`. Returns a phrase for the timeline, or "".
  std::string interrupt(Environment& env, Transport& transport, NodeId node,
                        const StruckFault& crash, std::set<NodeId>& missed);

 private:
  using Name = MessageName;
  // A rule that waits for messages.
  struct Watch {
    uint32_t place = 0;                            // among the rules
    std::tuple<Time, NodeId, uint64_t> handler{};  // identifies the handler of the latest match
    std::optional<StrikeId> strike{};              // set off by that match
    bool is_spent = false;                         // so it is removed after that instant
    uint64_t samples = 0;
    std::map<std::string, uint32_t> odds{};  // against the next match of each type; 0: not picked
  };
  // The messages that a node sent at the latest instant at which it sent any.
  struct LastSends {
    Time time{};
    std::vector<Name> messages{};
    std::map<uint64_t, size_t> before_strike{};  // how many precede each strike that they set off
  };

  static bool is_sampled(Watch& watch, uint32_t rule, std::string_view type,
                         const Choices& choices);
  std::set<Name> unsent_messages(const Environment& env, NodeId node,
                                 const StruckFault& crash) const;

  std::vector<Watch> watches_;
  bool has_rules_ = false;
  std::vector<LastSends> last_sends_;  // by node
  // The time and rank of the latest injection that directly follows its message.
  std::pair<Time, uint64_t> urgent_{};
};

template <class Admits, class Count>
void MessageTriggers::match(const Environment& env, const std::vector<FaultRule>& rules,
                            const MessageEvent& event, uint64_t delivered, Admits admits,
                            Count count) {
  if (event.from == event.to) return;
  const std::tuple handler{env.now(), event.node(), delivered + 1};
  std::erase_if(watches_, [&](const Watch& watch) {
    return watch.is_spent && std::get<Time>(watch.handler) < env.now();
  });
  for (Watch& watch : watches_) {
    const FaultRule& rule = rules[watch.place];
    const MessageTrigger& trigger = *rule.trigger.message;
    const FactPattern& place = rule.trigger.fact;
    const bool matches =
        trigger.at_receiver == event.is_receipt &&
        (!place.node.valid() || place.node == event.node()) &&
        (place.group == kAnyGroup || place.group == env.groups->of(event.node())) &&
        trigger.pattern.matches(event.payload, *env.groups, event.channel);
    if (!matches || !admits(rule)) continue;
    if (std::exchange(watch.handler, handler) != handler) {
      watch.strike.reset();
      if (trigger.sampled && !is_sampled(watch, rule.id, event.payload.name(), env.choices))
        continue;
      const std::optional<Strike> due = count(watch.place);
      if (!due) continue;
      watch.strike = due->id;
      // A rule that samples its matches or its ends goes on making random choices.
      watch.is_spent = due->id.strike + 1 == rule.trigger.times && !trigger.sampled &&
                       !trigger.from && !trigger.to;
      if (due->at == env.now() && !trigger.sampled) urgent_ = {env.now(), env.queue.latest_rank()};
    }
    if (event.is_receipt || !watch.strike) continue;
    LastSends& last = last_sends_[event.from.value];
    last.before_strike[watch.strike->packed()] = last.messages.size();
  }
}

}  // namespace ordain::detail
