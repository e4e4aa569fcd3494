#include "sim/world/message_faults.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/fault/targets.h"
#include "sim/story/story_director.h"

namespace ordain {
namespace {

MessageFaultState& unshared(std::shared_ptr<MessageFaultState>& state) {
  if (state.use_count() > 1) state = std::make_shared<MessageFaultState>(*state);
  return *state;
}

MessageFaultState::Name name_in_flight(const Pending& message) {
  return {message.from, message.node, message.number};
}

bool is_on_a_link(const Pending& message) {
  return (message.flags & kArrived) == 0 && message.from != message.node;
}

// Returns whether the fault has affected an earlier message of the same FIFO link.
bool is_behind_affected(const MessageFaultState::Selection& selection,
                        const MessageFaultState::Name& name) {
  const auto& [from, to, number] = name;
  const auto first = selection.first_affected.find({from, to});
  return first != selection.first_affected.end() && first->second < number;
}

// A recurring rule renews its fault on the same links, instead of adding up delays or copies.
bool prolongs(const StruckFault& fault, const StruckFault& earlier) {
  const bool outlasts =
      fault.lasts.ns == 0 ||
      (earlier.lasts.ns > 0 && fault.time + fault.lasts >= earlier.time + earlier.lasts);
  return outlasts && fault.id.rule == earlier.id.rule && fault.nodes == earlier.nodes &&
         fault.action.other()->nodes == earlier.action.other()->nodes;
}

}  // namespace

void MessageFaults::install(World& world) {
  const std::vector<FaultRule>& rules = world.faults_.rules();
  const bool may_grow = world.story_ && world.story_->spec->may_grow();
  if (!may_grow && std::none_of(rules.begin(), rules.end(), involves_messages)) return;
  world.network_.watch_sends();
  world.message_faults_ = std::make_shared<MessageFaultState>();
  world.message_faults_->last_sends.resize(world.size());
  for (uint32_t place = 0; place < rules.size(); ++place) {
    if (rules[place].trigger.message) world.message_faults_->watches.push_back({place});
  }
}

MessageFaults::MessageFaults(World& world)
    : world_(world), state_(unshared(world.message_faults_)) {}

const MessageFault& MessageFaults::fault_of(const Selection& selection) const {
  return *message_fault(world_.struck_[selection.strike].action);
}

// Makes the choice "fault RULE#STRIKE.ORDINAL shape".
bool MessageFaults::happens(StrikeId id, uint64_t ordinal, Ratio chance) const {
  const Site site{Stream::fault, static_cast<uint8_t>(FaultAspect::shape), id.rule, id.strike,
                  ordinal};
  const uint64_t bits = world_.choices_.bits(site.stream, site.a, site.b, ordinal);
  return world_.choices_.strikes(site, Choices::aspect_bits(bits, site.aspect), chance);
}

// The fault also applies to the messages in flight, which include those of the step that set it
// off.
void MessageFaults::begin(uint32_t strike) {
  std::erase_if(state_.selections, [&](const Selection& earlier) {
    const MessageFault& fault = fault_of(earlier);
    return fault.effect != MessageEffect::hold && fault.count > 0 &&
           earlier.matches + 1 >= uint64_t{fault.nth} + fault.count;
  });
  auto own = std::find_if(state_.selections.begin(), state_.selections.end(), [&](const auto& one) {
    return prolongs(world_.struck_[strike], world_.struck_[one.strike]);
  });
  if (own == state_.selections.end()) own = state_.selections.emplace(own);
  own->strike = strike;
  own->matches = 0;
  if (fault_of(*own).effect != MessageEffect::hold) own->first_affected.clear();
  std::vector<uint32_t> slots = world_.messages_where(is_on_a_link);
  std::sort(slots.begin(), slots.end(),
            [&](uint32_t a, uint32_t b) { return world_.pool_[a].order < world_.pool_[b].order; });
  for (const uint32_t slot : slots) apply(*own, slot, false);
  if (fault_of(*own).lie) tell_lie_in_held(*own);
}

void MessageFaults::end(uint32_t strike) {
  std::erase_if(state_.selections, [&](const Selection& one) { return one.strike == strike; });
}

bool MessageFaults::is_in_force(uint32_t strike) const {
  return std::any_of(state_.selections.begin(), state_.selections.end(),
                     [&](const Selection& one) { return one.strike == strike; });
}

void MessageFaults::end_all() {
  state_.selections.clear();
  state_.waits.clear();
  state_.delayed_until.clear();
}

bool MessageFaults::end_holds() {
  const auto is_hold = [&](const Selection& one) {
    return fault_of(one).effect == MessageEffect::hold;
  };
  return std::erase_if(state_.selections, is_hold) > 0;
}

void MessageFaults::intercept(uint32_t slot) {
  for (Selection& selection : state_.selections) {
    if (!apply(selection, slot, true)) return;
  }
  if (!state_.waits.empty()) offer_to_waits(slot);
  if (!state_.delayed_until.empty()) queue_behind_delayed(slot);
}

bool MessageFaults::is_held(const World::HeldMessage& message) const {
  const Name name{message.from, message.to, message.number};
  return std::any_of(state_.selections.begin(), state_.selections.end(), [&](const Selection& one) {
    return fault_of(one).effect == MessageEffect::hold &&
           (one.affected.contains({name, (message.flags & kCopy) != 0}) ||
            is_behind_affected(one, name));
  });
}

// A message that another hold releases comes here again, but counts only once.
bool MessageFaults::chooses(Selection& selection, const Pending& message) {
  const StruckFault& struck = world_.struck_[selection.strike];
  const MessageFault& fault = fault_of(selection);
  const Name name = name_in_flight(message);
  if (const auto known = selection.chosen.find(name); known != selection.chosen.end()) {
    return known->second;
  }
  if (fault.count > 0 && selection.matches + 1 >= uint64_t{fault.nth} + fault.count) return false;
  if (fault.names_senders && !is_listed(message.from, struck.nodes)) return false;
  if (fault.names_receivers && !is_listed(message.node, struck.action.other()->nodes)) return false;
  if (!fault.pattern.matches(message.payload, world_.groups(), message.channel)) return false;
  const uint64_t nth = ++selection.matches;
  return selection.chosen[name] = nth >= fault.nth && happens(struck.id, nth, fault.chance);
}

// Returns whether the message is still in the queue. A FIFO link keeps its order, so its later
// messages wait too; the network has already seen to that for the newest one, unless it is held.
bool MessageFaults::apply(Selection& selection, uint32_t slot, bool is_newest) {
  const Pending message = world_.pool_[slot];
  const MessageFault& fault = fault_of(selection);
  if (fault.lie) {
    tell_lie(selection, world_.pool_[slot]);
    return true;
  }
  const Name name = name_in_flight(message);
  const bool is_copy = (message.flags & kCopy) != 0;
  const bool chosen = !(is_copy && fault.effect == MessageEffect::duplicate) &&
                      chooses(selection, message) &&
                      selection.affected.emplace(name, is_copy).second;
  const bool waits = is_behind_affected(selection, name);
  if (!chosen && !waits) return true;
  world_.struck_[selection.strike].changed = true;
  if (fault.effect == MessageEffect::drop) {
    ++world_.messages_.selected;
    trace_drop(name, message.channel, message.payload, DropCause::loss);
    world_.pool_.release(slot);
    return false;
  }
  if (!waits && world_.network_.link(message.from, message.node).fifo) {
    selection.first_affected[{message.from, message.node}] = message.number;
  }
  const Time now = world_.now_;
  const auto number = static_cast<uint32_t>(message.number);
  const auto delay_with = [&](Duration added) {
    const Duration left = std::max(message.time, now) - now;
    return world_.network_.after_hold(message.from, message.node, now,
                                      std::min(left + added, kForever));
  };
  if (fault.effect == MessageEffect::hold || (fault.effect == MessageEffect::delay && chosen)) {
    world_.trace_.message(now, EventKind::hold, 0, message.channel, message.from, message.node,
                          number, 0, message.payload);
  }
  if (fault.effect == MessageEffect::hold) {
    state_.has_held = true;
    world_.held_messages_.push_back({message.from, message.node, message.channel, message.flags,
                                     message.payload, number, Duration{}, message.time});
    world_.pool_.release(slot);
    return false;
  }
  const bool delays = chosen && fault.effect == MessageEffect::delay;
  if (delays) ++world_.messages_.delayed;
  Duration by = fault.by;
  if (chosen && fault.longest > by) {
    by.ns = choose_between(FaultAspect::amount, by.ns, fault.longest.ns,
                           world_.struck_[selection.strike].id, world_.choices_,
                           selection.affected.size());
  }
  if (delays || (waits && !is_newest)) {
    world_.requeue(slot, now + delay_with(delays ? by : Duration{}));
  }
  if (chosen && !delays) send_copy(message, delay_with(by));
  return true;
}

void MessageFaults::send_copy(const Pending& message, Duration delay) {
  const auto number = static_cast<uint32_t>(message.number);
  ++world_.messages_.duplicated;
  world_.trace_.message(world_.now_, EventKind::duplicate, 1, message.channel, message.from,
                        message.node, number, static_cast<uint64_t>(delay.ns), message.payload);
  intercept(world_.transmit(message.from, message.node, message.channel, message.payload, number,
                            delay, message.flags | kCopy));
}

void MessageFaults::trace_drop(const Name& name, uint16_t channel, const Payload& payload,
                               DropCause cause) {
  const auto& [from, to, number] = name;
  ++world_.messages_.dropped;
  world_.trace_.message(world_.now_, EventKind::drop, static_cast<uint8_t>(cause), channel, to,
                        from, number, 1, payload);
}

// Each link loses only its last messages, so a FIFO link has no gap.
std::set<MessageFaults::Name> MessageFaults::unsent_messages(NodeId node,
                                                             const StruckFault& crash) const {
  constexpr uint64_t kFirstOrdinal = 101;  // a crash point makes the choices below it
  const MessageFaultState::LastSends& last = state_.last_sends[node.value];
  const std::optional<Target>& unsent_to = crash.action.as<faults::Crash>()->unsent_to;
  if (!unsent_to) {
    const auto sent = last.before_strike.find(crash.id.packed());
    if (sent == last.before_strike.end() || last.time != world_.now_) return {};
    return {last.messages.begin() + static_cast<ptrdiff_t>(sent->second), last.messages.end()};
  }
  std::set<Name> out;
  for (const Name& name : last.messages) {
    const NodeId to = std::get<1>(name);
    const bool misses = unsent_to->kind == TargetKind::any
                            ? happens(crash.id, kFirstOrdinal + to.value, {1, 2})
                            : unsent_to->kind == TargetKind::all || is_listed(to, unsent_to->nodes);
    if (misses) out.insert(name);
  }
  return out;
}

std::string MessageFaults::interrupt(NodeId node, const StruckFault& crash,
                                     std::set<NodeId>& missed) {
  const std::set<Name> unsent = unsent_messages(node, crash);
  state_.last_sends[node.value] = {};
  if (unsent.empty()) return "";
  std::set<NodeId> receivers;
  std::set<std::string> types;
  const auto lose = [&](const Name& name, uint16_t channel, const Payload& payload) {
    if (!unsent.contains(name)) return false;
    trace_drop(name, channel, payload, DropCause::sender_down);
    receivers.insert(std::get<1>(name));
    types.emplace(payload.name());
    return true;
  };
  const auto is_own = [&](const Pending& one) { return one.from == node && is_on_a_link(one); };
  for (const uint32_t slot : world_.messages_where(is_own)) {
    const Pending& message = world_.pool_[slot];
    if (lose(name_in_flight(message), message.channel, message.payload)) world_.pool_.release(slot);
  }
  std::erase_if(world_.held_messages_, [&](const World::HeldMessage& held) {
    return lose({held.from, held.to, held.number}, held.channel, held.payload);
  });
  if (receivers.empty()) return "";
  missed.insert(receivers.begin(), receivers.end());
  return (types.size() == 1 ? "its " + *types.begin() + " never reaches "
                            : "its last messages never reach ") +
         short_node_list({receivers.begin(), receivers.end()}, world_.groups());
}

}  // namespace ordain
