#include "sim/world/parts/message_faults.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/fault/targets.h"
#include "sim/world/lies.h"

namespace ordain::detail {
namespace {

// A recurring rule renews its fault on the same links, instead of adding up delays or copies.
bool prolongs(const StruckFault& fault, const StruckFault& earlier) {
  const bool outlasts =
      fault.lasts.ns == 0 ||
      (earlier.lasts.ns > 0 && fault.time + fault.lasts >= earlier.time + earlier.lasts);
  return outlasts && fault.id.rule == earlier.id.rule && fault.nodes == earlier.nodes &&
         fault.action.other()->nodes == earlier.action.other()->nodes;
}

}  // namespace

bool happens(const Choices& choices, StrikeId id, uint64_t ordinal, Ratio chance) {
  const Site site{Stream::fault, static_cast<uint8_t>(FaultAspect::shape), id.rule, id.strike,
                  ordinal};
  const uint64_t bits = choices.bits(site.stream, site.a, site.b, ordinal);
  return choices.strikes(site, Choices::aspect_bits(bits, site.aspect), chance);
}

bool MessageFaults::Selection::precedes(const Pending& message) const {
  const auto first = first_affected.find({message.from, message.node});
  return first != first_affected.end() && first->second < message.number;
}

bool MessageFaults::Selection::holds(const Pending& message) const {
  return effect == MessageEffect::hold &&
         affected.contains({name_in_flight(message), (message.flags & kCopy) != 0});
}

const MessageFault& MessageFaults::fault_of(const Links& links, const Selection& selection) {
  return *message_fault(links.faults[selection.index].action);
}

// The fault also applies to the messages in flight, which include those of the step that set it
// off.
void MessageFaults::begin(const Links& links, uint32_t index) {
  std::erase_if(selections_, [&](const Selection& earlier) {
    const MessageFault& fault = fault_of(links, earlier);
    return fault.effect != MessageEffect::hold && fault.count > 0 &&
           earlier.matches + 1 >= uint64_t{fault.nth} + fault.count;
  });
  auto own = std::find_if(selections_.begin(), selections_.end(), [&](const auto& one) {
    return prolongs(links.faults[index], links.faults[one.index]);
  });
  if (own == selections_.end()) own = selections_.emplace(own);
  own->index = index;
  own->matches = 0;
  own->effect = fault_of(links, *own).effect;
  if (own->effect != MessageEffect::hold) own->first_affected.clear();
  std::vector<uint32_t> slots = links.env.queue.find(PendingKind::message, is_on_a_link);
  std::sort(slots.begin(), slots.end(), [&](uint32_t a, uint32_t b) {
    return links.env.queue[a].order < links.env.queue[b].order;
  });
  for (const uint32_t slot : slots) apply(links, *own, slot, false);
  if (own->effect != MessageEffect::lie) return;
  links.transport.edit_held([&](Pending& message) {
    tell_lie(links, *own, message);
    return true;
  });
}

void MessageFaults::end(uint32_t index) {
  std::erase_if(selections_, [&](const Selection& one) { return one.index == index; });
}

bool MessageFaults::is_in_force(uint32_t index) const {
  return std::any_of(selections_.begin(), selections_.end(),
                     [&](const Selection& one) { return one.index == index; });
}

void MessageFaults::end_all() {
  selections_.clear();
  waits_.clear();
  delayed_until_.clear();
}

bool MessageFaults::end_holds() {
  const auto is_hold = [](const Selection& one) { return one.effect == MessageEffect::hold; };
  return std::erase_if(selections_, is_hold) > 0;
}

std::vector<StrikeId> MessageFaults::intercept(const Links& links, uint32_t slot) {
  for (Selection& selection : selections_) {
    if (!apply(links, selection, slot, true)) return {};
  }
  if (!delayed_until_.empty()) queue_behind_delayed(links.env.queue, slot);
  return offer_to_waits(links, links.env.queue[slot]);
}

std::vector<uint32_t> MessageFaults::holders(const Pending& message) const {
  std::vector<uint32_t> out;
  for (const Selection& one : selections_) {
    if (one.holds(message)) out.push_back(one.index);
  }
  return out;
}

bool MessageFaults::holds(const Pending& message) const {
  return std::any_of(selections_.begin(), selections_.end(), [&](const Selection& one) {
    return one.holds(message) || (one.effect == MessageEffect::hold && one.precedes(message));
  });
}

// A message that another hold releases comes here again, but counts only once.
bool MessageFaults::chooses(const Links& links, Selection& selection, const Pending& message) {
  const StruckFault& struck = links.faults[selection.index];
  const MessageFault& fault = fault_of(links, selection);
  const Name name = name_in_flight(message);
  if (const auto known = selection.chosen.find(name); known != selection.chosen.end()) {
    return known->second;
  }
  if (fault.count > 0 && selection.matches + 1 >= uint64_t{fault.nth} + fault.count) return false;
  if (fault.names_senders && !is_listed(message.from, struck.nodes)) return false;
  if (fault.names_receivers && !is_listed(message.node, struck.action.other()->nodes)) return false;
  if (!fault.pattern.matches(message.payload, *links.env.groups, message.channel)) return false;
  const uint64_t nth = ++selection.matches;
  return selection.chosen[name] =
             nth >= fault.nth && happens(links.env.choices, struck.id, nth, fault.chance);
}

// Returns whether the message is still in the queue. A FIFO link keeps its order, so its later
// messages wait too; the network has already seen to that for the newest one, unless it is held.
bool MessageFaults::apply(const Links& links, Selection& selection, uint32_t slot, bool is_newest) {
  const Pending message = links.env.queue[slot];
  const MessageFault& fault = fault_of(links, selection);
  if (fault.lie) {
    tell_lie(links, selection, links.env.queue[slot]);
    return true;
  }
  const Name name = name_in_flight(message);
  const bool is_copy = (message.flags & kCopy) != 0;
  const bool chosen = !(is_copy && fault.effect == MessageEffect::duplicate) &&
                      chooses(links, selection, message) &&
                      selection.affected.emplace(name, is_copy).second;
  const bool waits = selection.precedes(message);
  if (!chosen && !waits) return true;
  links.faults[selection.index].changed = true;
  if (chosen) ++links.faults[selection.index].messages;
  if (fault.effect == MessageEffect::drop) {
    if (fault.names_senders && links.nodes.is_faulty(message.from))
      note_deviator(links.faults, message.from);
    links.transport.note_selected(links.env, message);
    links.env.queue.release(slot);
    return false;
  }
  if (!waits && links.transport.network().link(message.from, message.node).fifo) {
    selection.first_affected[{message.from, message.node}] = message.number;
  }
  const Time now = links.env.now();
  const auto delay_with = [&](Duration added) {
    const Duration left = std::max(message.time, now) - now;
    return links.transport.network().after_hold(message.from, message.node, now,
                                                std::min(left + added, kForever));
  };
  if (fault.effect == MessageEffect::hold) {
    links.transport.hold(links.env, slot, Transport::HeldBy::selection);
    return false;
  }
  const bool delays = chosen && fault.effect == MessageEffect::delay;
  if (delays) {
    links.env.trace.message(now, EventKind::hold, 0, message.channel, message.from, message.node,
                            message.number, 0, message.payload);
    links.transport.note_delayed();
  }
  Duration by = fault.by;
  if (chosen && fault.longest > by) {
    by.ns = choose_between(FaultAspect::amount, by.ns, fault.longest.ns,
                           links.faults[selection.index].id, links.env.choices,
                           selection.affected.size());
  }
  if (delays || (waits && !is_newest)) {
    links.env.queue.requeue(slot, now + delay_with(delays ? by : Duration{}));
  }
  if (chosen && !delays)
    intercept(links, links.transport.duplicate(links.env, message, delay_with(by)));
  return true;
}

void MessageFaults::tell_lie(const Links& links, Selection& selection, Pending& message) {
  if (!chooses(links, selection, message)) return;
  const Name name = name_in_flight(message);
  if (!selection.affected.emplace(name, (message.flags & kCopy) != 0).second) return;
  if (const auto earlier = selection.told.find(name); earlier != selection.told.end()) {
    message.payload = earlier->second;
    return;
  }
  StruckFault& struck = links.faults[selection.index];
  const auto [told, obstacle] =
      try_lie(*fault_of(links, selection).lie, *links.env.groups, links.nodes, message.from,
              message.payload, message.channel);
  if (!told) {
    // A heartbeat may lack a whole list, so a longer reason is usually about a deeper field.
    if (obstacle.size() > struck.obstacle.size()) struck.obstacle = obstacle;
    return;
  }
  struck.changed = true;
  ++struck.messages;
  const Payload& truth = truths_.try_emplace(name, message.payload).first->second;
  record_deviation(links.env, links.faults, message.from, message.node, message.channel,
                   {DeviationKind::lies, truth, told}, message.number);
  message.payload = selection.told[name] = told;
}

}  // namespace ordain::detail
