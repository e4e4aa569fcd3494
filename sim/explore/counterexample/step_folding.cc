#include "sim/explore/counterexample/step_folding.h"

#include <algorithm>
#include <utility>

#include "sim/base/text.h"
#include "sim/base/value_tree.h"
#include "sim/core/output.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"

namespace ordain {
namespace {

bool has_event(const std::vector<TraceEvent>& events, EventKind kind) {
  return std::any_of(events.begin(), events.end(),
                     [&](const TraceEvent& event) { return event.kind == kind; });
}

bool shows_a_change(const TraceEvent& event) {
  return event.kind == EventKind::fact || event.kind == EventKind::operation || is_notable(event) ||
         is_remark(event);
}

// Returns the event without the parts in which repetitions differ: the ids of a message, and the
// numbers in a log line.
std::string repeatable_text(const TraceEvent& event) {
  if (event.kind == EventKind::write) return "write";
  if (event.kind == EventKind::log) {
    std::string text = event.payload.as<LogLine>().text;
    std::erase_if(text, [](char letter) { return letter >= '0' && letter <= '9'; });
    return text;
  }
  if (event.kind != EventKind::send && event.kind != EventKind::deliver) return "";
  const ValueTree body = ValueTree::of(event.payload);
  std::string text;
  for (const ValueRef field : body.root().items()) {
    if (field.name() != "msg_id" && field.name() != "in_reply_to")  // Maelstrom reserves them
      text.append(field.key().json()).append(field.json());
  }
  return text.append(event.payload.name()).append(enum_name(event.kind)) +
         std::to_string(event.peer.value);
}

uint64_t repeatable_hash(const std::vector<TraceEvent>& events) {
  std::vector<std::string> parts;
  for (const TraceEvent& event : events) {
    if (std::string text = repeatable_text(event); !text.empty()) parts.push_back(std::move(text));
  }
  std::sort(parts.begin(), parts.end());  // a program may send to its peers in any order
  return hash_of(parts);
}

}  // namespace

void StepFolder::take_call(const std::vector<TraceEvent>& events, StepCollector::Call call) {
  constexpr size_t kMostHeld = 50'000;
  if (events.empty()) return;
  const TraceEvent& trigger = events.front();
  if (continue_handler(events, call)) return;
  if (held_.size() == kMostHeld) flush();
  const bool has_effect = trigger.kind == EventKind::timer && events.size() > 1;
  if (std::any_of(events.begin(), events.end(), [](auto& event) { return is_notable(event); })) {
    handlers_.clear();  // the report must show which part of a handler precedes a fault
  } else if ((has_effect || trigger.kind == EventKind::deliver) &&
             groups_.is_server(trigger.node)) {
    Handler& handler = handlers_[trigger.node];
    handler.index = held_.size();
    handler.end = trigger.time;
    handler.writers += has_event(events, EventKind::write) ? 1 : 0;
  }
  held_.push_back({call, events});
}

// Adds the events to the server's latest step if they continue it.
bool StepFolder::continue_handler(const std::vector<TraceEvent>& events, StepCollector::Call call) {
  constexpr Duration kLongestPause = microseconds(60);  // at crash points
  const TraceEvent& trigger = events.front();
  const auto found = handlers_.find(trigger.node);
  if (found == handlers_.end()) return false;
  Handler& handler = found->second;
  if (trigger.kind == EventKind::durable) handler.durable = trigger.time;
  if (trigger.kind != EventKind::timer) return false;
  HeldCall& first = held_[handler.index];
  const bool ends_own_sync = handler.durable == trigger.time &&
                             std::exchange(handler.writers, 0) <= 1 &&
                             has_event(first.events, EventKind::write);
  if (!ends_own_sync && trigger.time - handler.end > kLongestPause) return false;
  // The violation comes last, and a message that leaves before a sync may be the bug.
  const bool follows_send = ends_own_sync && has_event(first.events, EventKind::send);
  const auto is_step = [](const HeldCall& other) {
    return other.events.size() > 1 || other.events.front().kind == EventKind::deliver;
  };
  const auto later = held_.begin() + static_cast<ptrdiff_t>(handler.index) + 1;
  if (follows_send || (call.violates && std::any_of(later, held_.end(), is_step))) return false;
  if (std::any_of(events.begin(), events.end(), [](auto& event) { return is_notable(event); })) {
    return false;
  }
  first.events.insert(first.events.end(), events.begin() + 1, events.end());
  first.call.violates = call.violates;
  handler.end = trigger.time;
  return true;
}

// A step is folded if a server's timer has led to it, it reports nothing, and the server has taken
// an equal step before. A retransmission may be the cause of the failure, so a delivered message
// must also be of a type that recurs often.
void StepFolder::mark_heartbeats() {
  constexpr uint64_t kOften = 4;
  constexpr size_t kNoCause = SIZE_MAX;
  std::map<MessageId, size_t> senders;
  std::vector<size_t> causes(held_.size(), kNoCause);
  std::vector<uint64_t> hops(held_.size());  // 1 for a timer; 0 if no timer has led to the step
  std::map<std::pair<NodeId, uint64_t>, std::pair<uint64_t, size_t>> seen;  // count, latest index
  std::map<NodeId, size_t> changed, restarted;
  std::set<std::string_view> periodic;
  for (size_t i = 0; i < held_.size(); ++i) {
    const std::vector<TraceEvent>& events = held_[i].events;
    bool is_silent = !held_[i].call.violates;
    for (const TraceEvent& event : events) {
      if (event.kind == EventKind::send) senders[message_of(event)] = i;
      if (event.kind == EventKind::start) restarted[event.node] = i;
      if (event.kind == EventKind::phase) shows_cycle_ = violation_.kind == ViolationKind::liveness;
      if (shows_a_change(event)) changed[event.node] = i;
      is_silent = is_silent && !shows_a_change(event);
      if (!is_message_event(event.kind) || !senders.contains(message_of(event))) continue;
      if (event.kind == EventKind::deliver) causes[i] = senders[message_of(event)];
      if (event.kind == EventKind::drop) ++held_[senders[message_of(event)]].lost;
    }
    const TraceEvent& trigger = events.front();
    const bool is_timer = trigger.kind == EventKind::timer;
    const bool follows_timer = causes[i] != kNoCause && hops[causes[i]] > 0;
    if (!is_timer && trigger.kind != EventKind::deliver) continue;
    if (is_timer && !has_event(events, EventKind::send) && !has_event(events, EventKind::log)) {
      continue;
    }
    if (is_timer && groups_.is_server(trigger.node)) hops[i] = 1;
    if (follows_timer) hops[i] = hops[causes[i]] + 1;
    if (!is_timer && !follows_timer) changed[trigger.node] = i;
    auto& [times, latest] = seen[{trigger.node, repeatable_hash(events)}];
    // The first heartbeat that arrives after a change may undo the change.
    const size_t since = (hops[i] == 2 ? changed : restarted)[trigger.node];
    held_[i].is_folded = hops[i] > 0 && is_silent && !shows_cycle_ && times > 0 && latest >= since;
    latest = i;
    if (++times >= kOften && follows_timer) periodic.insert(trigger.payload.name());
  }
  for (size_t i = held_.size(); i-- > 0;) {
    if (causes[i] == kNoCause) continue;
    const Payload& message = held_[i].events.front().payload;
    if (!message || !periodic.contains(message.name())) held_[i].is_folded = false;
    if (!held_[i].is_folded) held_[causes[i]].is_folded = false;  // each shown message has a sender
  }
}

void StepFolder::flush() {
  mark_heartbeats();
  for (const HeldCall& held : std::exchange(held_, {})) {
    if (held.is_folded) {
      collector_.skip_call(held.events);
      folded_.push_back({held.events.front().number, held.lost, held.events.front().time});
    } else {
      collector_.take_call(held.events, held.call);
    }
  }
  handlers_.clear();
}

// A few folded steps between other steps are counted in the previous entry.
void StepFolder::add_entries(std::vector<NumberedStep>& steps) const {
  constexpr ptrdiff_t kFewestOfAnEntry = 8;
  std::vector<NumberedStep> out;
  size_t entry = 0;
  uint64_t total = 0, lost = 0;
  auto next = folded_.begin();
  for (NumberedStep& step : steps) {
    const auto end = std::find_if(next, folded_.end(),
                                  [&](const Folded& each) { return each.event > step.event; });
    if (end - next >= (total == 0 ? 1 : kFewestOfAnEntry)) {
      NumberedStep folded;
      folded.number = out.empty() ? 0 : out.back().number;
      folded.numbered = false;
      folded.kind = EventKind::timer;
      folded.event = next->event;
      folded.time = next->time;
      entry = out.size();
      total = lost = 0;
      out.push_back(std::move(folded));
    }
    if (next != end) {
      for (; next != end; ++next, ++total) lost += next->lost;
      out[entry].text = out[entry].summary =
          "(" + count(total, "step") + " of heartbeats or retries until " +
          format_seconds((end - 1)->time.ns) +
          (lost > 0 ? "; " + count(lost, "message") + " lost)" : ")");
    }
    out.push_back(std::move(step));
  }
  steps = std::move(out);
}

}  // namespace ordain
