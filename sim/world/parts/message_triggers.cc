#include "sim/world/parts/message_triggers.h"

#include "sim/base/strings.h"

namespace ordain::detail {

MessageTriggers::MessageTriggers(const std::vector<FaultRule>& rules, uint32_t nodes)
    : last_sends_(nodes) {
  for (uint32_t place = 0; place < rules.size(); ++place) {
    if (rules[place].trigger.message) watches_.push_back({place});
  }
  has_rules_ = !watches_.empty();
}

void MessageTriggers::note_send(Time now, NodeId from, NodeId to, uint32_t number) {
  if (from == to) return;
  LastSends& last = last_sends_[from.value];
  if (std::exchange(last.time, now) != now) {
    last.messages.clear();
    last.before_strike.clear();
  }
  last.messages.emplace_back(from, to, number);
}

// With constant delays many messages arrive at one instant, and would all precede the fault.
bool MessageTriggers::yields_to_fault(Scheduler& queue, uint32_t slot) const {
  Pending& message = queue[slot];
  if (message.from == message.node || std::pair(queue.now(), message.order >> kSlotBits) >= urgent_)
    return false;
  message.flags &= static_cast<uint8_t>(~kArrived);
  queue.requeue(slot, queue.now());
  return true;
}

// A run picks some types, or faults at a protocol's first messages would prevent its later ones.
// The n-th match of such a type has the chance 1 / (n + 1), so frequent types get few faults too.
bool MessageTriggers::is_sampled(Watch& watch, uint32_t rule, std::string_view type,
                                 const Choices& choices) {
  constexpr uint64_t kFirstOrdinal = 10'000'000;  // above the choices of the rule's first strike
  constexpr Ratio kPickedTypes{1, 4};
  const auto sample = [&](Ratio chance) {
    return happens(choices, {rule, 0}, kFirstOrdinal + watch.samples++, chance);
  };
  const auto [odds, is_new] = watch.odds.try_emplace(std::string(type), 0);
  if (is_new && sample(kPickedTypes)) odds->second = 1;
  return odds->second > 0 && sample({1, ++odds->second});
}

// Each link loses only its last messages, so a FIFO link has no gap.
std::set<MessageName> MessageTriggers::unsent_messages(const Environment& env, NodeId node,
                                                       const StruckFault& crash) const {
  constexpr uint64_t kFirstOrdinal = 101;  // a crash point makes the choices below it
  const LastSends& last = last_sends_[node.value];
  const std::optional<Target>& unsent_to = crash.action.as<faults::Crash>()->unsent_to;
  if (!unsent_to) {
    const auto sent = last.before_strike.find(crash.id.packed());
    if (sent == last.before_strike.end() || last.time != env.now()) return {};
    return {last.messages.begin() + static_cast<ptrdiff_t>(sent->second), last.messages.end()};
  }
  std::set<Name> out;
  for (const Name& name : last.messages) {
    const NodeId to = std::get<1>(name);
    const bool misses = unsent_to->kind == TargetKind::any
                            ? happens(env.choices, crash.id, kFirstOrdinal + to.value, {1, 2})
                            : unsent_to->kind == TargetKind::all || is_listed(to, unsent_to->nodes);
    if (misses) out.insert(name);
  }
  return out;
}

std::string MessageTriggers::interrupt(Environment& env, Transport& transport, NodeId node,
                                       const StruckFault& crash, std::set<NodeId>& missed) {
  const std::set<Name> unsent = unsent_messages(env, node, crash);
  last_sends_[node.value] = {};
  if (unsent.empty()) return "";
  std::set<NodeId> receivers;
  std::set<std::string> types;
  const auto survives = [&](const Pending& message) {
    if (!unsent.contains(name_in_flight(message))) return true;
    transport.note_dropped(env, message, DropCause::sender_down, true);
    receivers.insert(message.node);
    types.emplace(message.payload.name());
    return false;
  };
  const auto is_own = [&](const Pending& one) { return one.from == node && is_on_a_link(one); };
  for (const uint32_t slot : env.queue.find(PendingKind::message, is_own)) {
    if (!survives(env.queue[slot])) env.queue.release(slot);
  }
  transport.edit_held(survives);
  if (receivers.empty()) return "";
  missed.insert(receivers.begin(), receivers.end());
  return (types.size() == 1 ? "its " + *types.begin() + " never reaches "
                            : "its last messages never reach ") +
         short_node_list({receivers.begin(), receivers.end()}, *env.groups);
}

}  // namespace ordain::detail
