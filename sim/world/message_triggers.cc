// Fires the rules that wait for a message to be sent or received.
#include <algorithm>

#include "sim/base/strings.h"
#include "sim/story/story_director.h"
#include "sim/world/message_faults.h"

namespace ordain {

void MessageFaults::note_start() {
  if (world_.story_ && world_.story_->spec->is_playground) return;  // its rules may be added later
  const std::vector<FaultRule>& rules = world_.faults_.rules();
  const auto selects = [](const FaultRule& rule) { return message_fault(rule.action) != nullptr; };
  if (std::none_of(rules.begin(), rules.end(), selects)) return;
  const auto is_due = [](const Pending& message) { return message.time.ns == 0; };
  for (const uint32_t slot : world_.messages_where(is_due)) world_.requeue(slot, Time{});
}

uint8_t MessageFaults::note_send(NodeId from, const Effect& send, uint32_t number) {
  if (world_.faults_.stopped()) return 0;
  MessageFaultState::LastSends& last = state_.last_sends[from.value];
  if (from != send.to && last.time != world_.now_) {
    last.time = world_.now_;
    last.messages.clear();
    last.before_strike.clear();
  }
  if (from != send.to) last.messages.emplace_back(from, send.to, number);
  if (state_.watches.empty()) return 0;
  match(false, from, send.to, send.channel, send.payload);
  return kAwaited;
}

// With constant delays many messages arrive at one instant, and would all precede the fault.
bool MessageFaults::note_delivery(uint32_t slot) {
  if (world_.faults_.stopped()) return true;
  const Pending message = world_.pool_[slot];
  if (message.from != message.node &&
      std::pair(world_.now_, message.order >> kSlotBits) < state_.urgent) {
    world_.pool_[slot].flags &= static_cast<uint8_t>(~kArrived);
    world_.requeue(slot, world_.now_);
    return false;
  }
  match(true, message.from, message.node, message.channel, message.payload);
  return true;
}

// Only a story's expectations see a node's messages to itself.
void MessageFaults::match(bool at_receiver, NodeId from, NodeId to, uint16_t channel,
                          const Payload& payload) {
  std::optional<Sighting> seen;
  if (world_.story_) seen = StoryDirector(world_).sighting(at_receiver, from, to, channel, payload);
  const NodeId reporter = at_receiver ? to : from;
  const std::tuple handler{world_.now_, reporter, world_.messages_.delivered + 1};
  for (Watch& watch : state_.watches) {
    const FaultRule& rule = world_.faults_.rules()[watch.place];
    const MessageTrigger& trigger = *rule.trigger.message;
    const FactPattern& place = rule.trigger.fact;
    const bool matches = from != to && trigger.at_receiver == at_receiver &&
                         (!place.node.valid() || place.node == reporter) &&
                         (place.group == kAnyGroup || place.group == world_.group(reporter)) &&
                         trigger.pattern.matches(payload, world_.groups(), channel) &&
                         is_among(trigger.from, from, rule.id) && is_among(trigger.to, to, rule.id);
    if (!matches || (seen && !StoryDirector(world_).admits(rule, *seen))) continue;
    if (std::exchange(watch.handler, handler) != handler) {
      watch.strike.reset();
      if (trigger.sampled && !is_sampled(watch, payload.name())) continue;
      const auto strike =
          world_.faults_.on_match(watch.place, world_.now_, reporter, world_.choices_);
      if (!strike) continue;
      watch.strike = strike->id;
      world_.schedule_strikes({*strike});
      if (strike->at == world_.now_ && !trigger.sampled) {
        state_.urgent = {world_.now_, world_.sequence_};
      }
    }
    if (at_receiver || !watch.strike) continue;
    MessageFaultState::LastSends& last = state_.last_sends[from.value];
    last.before_strike[watch.strike->packed()] = last.messages.size();
  }
  if (seen) StoryDirector(world_).record(std::move(*seen));
}

// Here a target that chooses one node of a kind stands for all of that kind.
bool MessageFaults::is_among(const std::optional<Target>& end, NodeId node, uint32_t rule) const {
  if (!end) return true;
  if (end->kind == TargetKind::nodes) return is_listed(node, end->nodes);
  if (end->group != kAnyGroup && end->group != world_.group(node)) return false;
  if (!end->within.empty() && !is_listed(node, end->within)) return false;
  const bool is_server = world_.groups().is_server(node);
  if (end->kind == TargetKind::all || end->kind == TargetKind::any) return is_server;
  if (end->kind == TargetKind::any_client) return !is_server;
  Target role = *end;
  if (role.kind == TargetKind::follower) role.kind = TargetKind::followers;
  return is_listed(node, world_.resolve(role, {rule, 0}, node));
}

// A run picks some types, or faults at a protocol's first messages would prevent its later ones.
// The n-th match of such a type has the chance 1 / (n + 1), so frequent types get few faults too.
bool MessageFaults::is_sampled(Watch& watch, std::string_view type) {
  constexpr uint64_t kFirstOrdinal = 10'000'000;  // above the choices of the rule's first strike
  constexpr Ratio kPickedTypes{1, 4};
  const StrikeId id{world_.faults_.rules()[watch.place].id, 0};
  const auto sample = [&](Ratio chance) {
    return happens(id, kFirstOrdinal + watch.samples++, chance);
  };
  const auto [odds, is_new] = watch.odds.try_emplace(std::string(type), 0);
  if (is_new && sample(kPickedTypes)) odds->second = 1;
  return odds->second > 0 && sample({1, ++odds->second});
}

}  // namespace ordain
