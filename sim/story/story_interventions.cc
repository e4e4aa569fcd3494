// Carries out the entries that change one timer, message, link, action or fault in force.
#include <algorithm>

#include "sim/story/story_director.h"
#include "sim/world/lies.h"
#include "sim/world/message_in_flight.h"
#include "sim/world/program_timers.h"

namespace ordain {
namespace {

bool is_named_by(const Intervention& change, NodeId from, NodeId to, uint64_t number) {
  return change.node == from && change.receiver == to && change.number == number;
}

// Returns why a lie could change none of its sender's matching messages in flight, or "".
std::string why_untold(const World& world, const MessageFault& fault, NodeId sender) {
  if (!world.is_faulty(sender)) return why_honest(world.groups(), sender);
  const uint16_t channel = world.group(sender);
  std::string reason;
  for (const MessageInFlight& message : world.messages_in_flight()) {
    if (message.from != sender || !fault.pattern.matches(message.payload, world.groups(), channel))
      continue;
    reason = try_lie(*fault.lie, world.groups(), world, sender, message.payload, channel).obstacle;
    if (reason.empty()) break;
  }
  return reason;
}

std::string why_not_running(const World& world, NodeId node) {
  if (world.is_up(node) && !world.is_paused(node)) return "";
  return world.groups().name(node) + (world.is_up(node) ? " is paused" : " is down");
}

}  // namespace

const StoryEntry* StoryDirector::action_of(NodeId node) const {
  for (const Firing& firing : progress_.firings) {
    if (firing.performer == node) return &story_.entries[firing.index()];
  }
  return nullptr;
}

std::string StoryDirector::obstacle(const StoryEntry& entry) const {
  if (!entry.intervention.refs.empty() || !entry.fault.refs.empty()) return "";
  if (entry.intervention.example) return obstacle(*entry.intervention.example);
  if (entry.fault.example) {
    const Action& fault = entry.fault.example->action;
    const bool has_one_target = fault.target() != nullptr && fault.target()->nodes.size() == 1;
    if (const MessageFault* selects = message_fault(fault);
        has_one_target && selects && selects->lie)
      return why_untold(world_, *selects, fault.target()->nodes.front());
    return has_one_target ? why_unaffected(fault, fault.target()->nodes.front()) : "";
  }
  if (entry.kind != StoryEntry::Kind::action || idle_performer(entry, entry.call).valid())
    return "";
  if (entry.performer == Performer::client) {
    return std::string(entry.client ? "that" : "every") +
           " client is busy; run the clock, or cancel a request";
  }
  NodeId node(world_.size() - 1);
  if (entry.performer == Performer::subject) {
    if (!entry.call.subject.valid()) return "";
    node = world_.groups()[group_].outside(entry.call.subject);
  }
  const StoryEntry* earlier = action_of(node);
  return earlier != nullptr ? '"' + earlier->text + "\" has not finished"
                            : why_not_running(world_, node);
}

std::string StoryDirector::obstacle(const Intervention& change) const {
  using Kind = Intervention::Kind;
  if (change.kind == Kind::end)
    return faults_in_force(change.entry).empty() ? "that fault is not in force" : "";
  const std::string node = world_.groups().name(change.node);
  if (change.kind == Kind::cancel)
    return action_of(change.node) != nullptr ? "" : node + " has no action in progress";
  if (change.kind == Kind::restore_speed)
    return world_.condition(change.node).is_slow ? "" : node + " is not slow";
  if (change.kind == Kind::fire) {
    if (find_timer(change) || !world_.is_up(change.node))
      return why_not_running(world_, change.node);
    const ProgramTimers* program = ProgramTimers::of(world_.table(change.node));
    if (program == nullptr) return node + "'s " + change.timer + " timer is not set";
    const std::string reason = program->why_cannot_fire(world_.slot(change.node), change.timer);
    return reason.empty() ? why_not_running(world_, change.node) : node + reason;
  }
  if (change.kind == Kind::restore_link) {
    const Cuts& cuts = world_.network().cuts();
    const bool is_cut = cuts.dropped(change.node, change.receiver) ||
                        (change.both_ways && cuts.dropped(change.receiver, change.node));
    return is_cut ? "" : "the link is not cut";
  }
  if (change.kind == Kind::hold && world_.network().link(change.node, change.receiver).fifo)
    return "a FIFO link can only be held as a whole";
  for (const MessageInFlight& message : world_.messages_in_flight()) {
    if (!is_named_by(change, message.from, message.to, message.number)) continue;
    if (change.kind == Kind::drop || message.is_held == (change.kind == Kind::release)) return "";
  }
  return change.kind == Kind::release ? "the message is not held" : "the message is not in flight";
}

StoryDirector::Obstacle StoryDirector::begin_intervention(Firing& firing) {
  using Kind = Intervention::Kind;
  const uint32_t index = firing.index();
  const StoryEntry& entry = story_.entries[index];
  BoundPart<Intervention>& bound = progress_.entries[index].intervention;
  if (Obstacle lack = bind(entry.intervention, bound, firing); !bound.part) return lack;
  const Intervention& change = *bound.part;
  if (std::string reason = obstacle(change); !reason.empty()) return {reason};
  note_servers(index, {change.node});
  note_begin(firing);
  std::string text = entry.text;
  for (const MessageInFlight& message : world_.messages_in_flight()) {
    if (is_named_by(change, message.from, message.to, message.number))
      text = entry.text + " (" + std::string(message.payload.name()) + ")";
  }
  narrate(index, change.node, text);
  if (change.kind == Kind::fire) {
    if (const std::optional<uint32_t> place = find_timer(change)) {
      world_.expire_timer(change.node, *place);
    } else {
      const ActionCall call{change.timer};
      world_.act(change.node, &call);
    }
  } else if (change.kind == Kind::end) {
    for (const uint32_t fault : faults_in_force(change.entry)) world_.end_fault(fault);
  } else if (change.kind == Kind::cancel) {
    for (Firing& other : progress_.firings) other.is_cancelled |= other.performer == change.node;
  } else if (change.kind == Kind::restore_speed) {
    world_.restore_speed(change.node);
  } else if (change.kind == Kind::restore_link) {
    world_.restore_link(change.node, change.receiver);
    if (change.both_ways) world_.restore_link(change.receiver, change.node);
  } else {
    MessageChange one{MessageChange::Kind::drop, change.node, change.receiver,
                      change.number.value()};
    if (change.kind == Kind::hold) one.kind = MessageChange::Kind::hold;
    if (change.kind == Kind::release) one.kind = MessageChange::Kind::release;
    world_.change_message(one);
  }
  return {};
}

// Returns the places in World::struck() of the entry's faults that neither time nor another entry
// has ended.
std::vector<uint32_t> StoryDirector::faults_in_force(uint32_t index) const {
  std::vector<uint32_t> out;
  for (uint32_t place = 0; place < world_.struck().size(); ++place) {
    if (world_.struck()[place].id.rule == story_rule(index) && world_.is_in_force(place))
      out.push_back(place);
  }
  return out;
}

// Returns the place of the matching timer that is due first. The end of a task is no such timer.
std::optional<uint32_t> StoryDirector::find_timer(const Intervention& change) const {
  const ProgramTimers* program = ProgramTimers::of(world_.table(change.node));
  if (program != nullptr && world_.is_up(change.node) &&
      program->why_cannot_fire(world_.slot(change.node), change.timer).empty()) {
    return std::nullopt;  // a program's timer hides its host's timer of the same name
  }
  const std::vector<TimerSlot>& timers = world_.timers(change.node).slots();
  std::optional<uint32_t> out;
  for (uint32_t place = 0; place < timers.size(); ++place) {
    const TimerSlot& timer = timers[place];
    const bool fits = timer.state == TimerSlot::State::armed &&
                      world_.table(change.node).timer_name(timer.name) == change.timer &&
                      change.number.value_or(timer.key) == timer.key;
    if (fits && (!out || timer.deadline < timers[*out].deadline)) out = place;
  }
  return out;
}

}  // namespace ordain
