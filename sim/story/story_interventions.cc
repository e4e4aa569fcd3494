// Carries out the entries that change one timer, message, link, action or fault in force.
#include <algorithm>

#include "sim/story/story_director.h"
#include "sim/world/message_faults.h"
#include "sim/world/program_timers.h"

namespace ordain {
namespace {

bool is_named_by(const Intervention& change, NodeId from, NodeId to, uint64_t number) {
  return change.node == from && change.receiver == to && change.number == number;
}

NodeSet without_node(const NodeSet& set, NodeId removed, uint32_t nodes) {
  NodeSet out(nodes);
  for (NodeId node(0); node.value < nodes; ++node.value) {
    if (node != removed && set.contains(node)) out.insert(node);
  }
  return out;
}

std::string why_not_running(const World& world, NodeId node) {
  if (world.is_up(node) && !world.is_paused(node)) return "";
  return world.groups().name(node) + (world.is_up(node) ? " is paused" : " is down");
}

}  // namespace

std::vector<MessageInFlight> StoryDirector::messages() const {
  std::vector<MessageInFlight> out;
  for (const uint32_t slot : world_.messages_where([](const Pending&) { return true; })) {
    const Pending& one = world_.pool_[slot];
    if ((one.flags & kArrived) != 0 || one.from == one.node) continue;
    out.push_back({one.from, one.node, one.number, one.payload, one.time, false, one.order});
  }
  for (const World::HeldMessage& held : world_.held_messages_) {
    const Time due = held.due.ns >= 0 ? held.due : world_.now() + held.delay;
    out.push_back({held.from, held.to, held.number, held.payload, due, true});
    out.back().is_held_by_number = (held.flags & kHeldByName) != 0;
    if (!world_.message_faults_) continue;
    for (const MessageFaultState::Selection& selection : world_.message_faults_->selections) {
      const StruckFault& fault = world_.struck_[selection.strike];
      const bool holds = fault.action.as<faults::Hold>() != nullptr &&
                         selection.affected.contains(
                             {{held.from, held.to, held.number}, (held.flags & kCopy) != 0});
      if (holds && is_story_rule(fault.id.rule)) out.back().holder = entry_of_rule(fault.id.rule);
    }
  }
  return out;
}

bool StoryDirector::is_slow(NodeId node) const { return world_.layers_.any(LayerKind::slow, node); }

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
      return MessageFaults(world_).why_untold(*selects, fault.target()->nodes.front());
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
  if (change.kind == Kind::restore_speed) return is_slow(change.node) ? "" : node + " is not slow";
  if (change.kind == Kind::fire) {
    if (find_timer(change) || !world_.is_up(change.node))
      return why_not_running(world_, change.node);
    const ProgramTimers* program = ProgramTimers::of(world_.table(change.node));
    if (program == nullptr) return node + "'s " + change.timer + " timer is not set";
    const std::string reason = program->why_cannot_fire(world_.slot(change.node), change.timer);
    return reason.empty() ? why_not_running(world_, change.node) : node + reason;
  }
  if (change.kind == Kind::restore_link) {
    const Cuts& cuts = world_.network_.cuts();
    const bool is_cut = cuts.dropped(change.node, change.receiver) ||
                        (change.both_ways && cuts.dropped(change.receiver, change.node));
    return is_cut ? "" : "the link is not cut";
  }
  if (change.kind == Kind::hold && world_.network_.link(change.node, change.receiver).fifo)
    return "a FIFO link can only be held as a whole";
  for (const MessageInFlight& message : messages()) {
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
  for (const MessageInFlight& message : messages()) {
    if (is_named_by(change, message.from, message.to, message.number))
      text = entry.text + " (" + std::string(message.payload.name()) + ")";
  }
  narrate(index, change.node, text);
  if (change.kind == Kind::fire) {
    if (const std::optional<uint32_t> place = find_timer(change)) {
      world_.arm(change.node, *place, world_.now());
    } else {
      const ActionCall call{change.timer};
      world_.act(change.node, &call);
    }
  } else if (change.kind == Kind::end) {
    end_faults(change.entry);
  } else if (change.kind == Kind::cancel) {
    for (Firing& other : progress_.firings) other.is_cancelled |= other.performer == change.node;
  } else if (change.kind == Kind::restore_speed) {
    world_.layers_.clear(LayerKind::slow, change.node);
    world_.end_slowness(change.node);
    world_.hasten_service(change.node);
    world_.trace_.plain(world_.now(), EventKind::slow, 0, change.node, 0, 0);
  } else if (change.kind == Kind::restore_link) {
    restore_link(change.node, change.receiver);
    if (change.both_ways) restore_link(change.receiver, change.node);
  } else {  // a drop takes the message out of the queue as a hold does
    if (change.kind != Kind::release) hold_message(change);
    if (change.kind != Kind::hold) end_hold(change);
    if (change.kind != Kind::release) world_.note(change.kind == Kind::drop ? "drop" : "hold");
  }
  return {};
}

// Returns the places in World::struck() of the entry's faults that neither time nor another entry
// has ended.
std::vector<uint32_t> StoryDirector::faults_in_force(uint32_t index) const {
  std::vector<uint32_t> out;
  for (uint32_t place = 0; place < world_.struck_.size(); ++place) {
    const StruckFault& fault = world_.struck_[place];
    if (fault.id.rule != story_rule(index) || progress_.ended_faults.contains(place)) continue;
    bool lasts = fault.lasts.ns == 0 || fault.time + fault.lasts > world_.now();
    const auto has_layer = [&](LayerKind kind) {
      for (const NodeId node : fault.nodes) {
        for (const FaultLayer& layer : world_.layers_.of(kind, node)) {
          if (layer.strike == place) return true;
        }
      }
      return false;
    };
    const Action& action = fault.action;
    if (action.as<faults::Crash>()) lasts = has_layer(LayerKind::crash);
    if (action.as<faults::Pause>()) lasts = has_layer(LayerKind::pause);
    if (action.as<faults::Slow>()) lasts = has_layer(LayerKind::slow);
    if (action.as<faults::Partition>() || action.as<faults::Hold>()) {
      const std::vector<Cut>& cuts = world_.network_.cuts().in_force();
      const auto is_own = [&](const Cut& cut) { return cut.id == fault.id.packed(); };
      lasts = message_fault(action) ? MessageFaults(world_).is_in_force(place)
                                    : std::any_of(cuts.begin(), cuts.end(), is_own);
    }
    if (lasts) out.push_back(place);
  }
  return out;
}

void StoryDirector::end_faults(uint32_t index) {
  for (const uint32_t place : faults_in_force(index)) {
    StruckFault& fault = world_.struck_[place];
    fault.lasts = std::max(world_.now() - fault.time, nanoseconds(1));  // 0 would mean permanent
    progress_.ended_faults.insert(place);
    world_.end_fault(place);
  }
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

void StoryDirector::hold_message(const Intervention& change) {
  const auto is_wanted = [&](const Pending& one) {
    return (one.flags & kArrived) == 0 && is_named_by(change, one.from, one.node, one.number);
  };
  for (const uint32_t slot : world_.messages_where(is_wanted)) {
    const Pending& one = world_.pool_[slot];
    if (change.kind == Intervention::Kind::hold) {
      world_.trace_.message(world_.now(), EventKind::hold, 0, one.channel, one.from, one.node,
                            one.number, 0, one.payload);
    }
    world_.held_messages_.push_back({one.from, one.node, one.channel,
                                     static_cast<uint8_t>(one.flags | kHeldByName), one.payload,
                                     static_cast<uint32_t>(one.number), Duration{}, one.time});
    world_.pool_.release(slot);
  }
}

void StoryDirector::end_hold(const Intervention& change) {
  for (World::HeldMessage& held : std::exchange(world_.held_messages_, {})) {
    const bool is_named = is_named_by(change, held.from, held.to, held.number);
    if (is_named && change.kind == Intervention::Kind::drop) {
      ++world_.messages_.dropped;
      ++world_.messages_.selected;
      world_.trace_.message(world_.now(), EventKind::drop, static_cast<uint8_t>(DropCause::loss),
                            held.channel, held.to, held.from, held.number, 1, held.payload);
      continue;
    }
    if (is_named) held.flags &= ~kHeldByName;
    world_.held_messages_.push_back(std::move(held));
  }
  world_.release_held();
}

// Takes the link out of each partition. A partition without further links has healed.
void StoryDirector::restore_link(NodeId from, NodeId to) {
  Cuts& cuts = world_.network_.cuts();
  const std::vector<Cut> before = cuts.in_force();
  const uint32_t nodes = world_.size();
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
  for (const uint64_t id : healed)
    world_.trace_.plain(world_.now(), EventKind::heal, 0, kNoNode, id, 0);
}

}  // namespace ordain
