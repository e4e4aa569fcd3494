#include "sim/explore/counterexample/step_collector.h"

#include <algorithm>
#include <utility>

#include "sim/check/sanitizer_violation.h"
#include "sim/core/output.h"
#include "sim/run/export/deviation_text.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/scenario.h"
#include "sim/world/liveness_stop.h"

namespace ordain {
namespace {

constexpr size_t kKeptSteps = 200;
constexpr size_t kSparedSteps = 1000;  // the latest ones, whose messages may yet be lost

bool is_numbered(const TraceEvent& event) {
  const EventKind kind = event.kind;
  if (kind == EventKind::crash) return !is_liveness_stop(event);
  return kind == EventKind::deliver || kind == EventKind::timer || kind == EventKind::durable ||
         kind == EventKind::start || kind == EventKind::clock || is_wipe(event) ||
         is_story_event(event);
}

bool is_reported(const TraceEvent& event) {
  const EventKind kind = event.kind;
  if (kind == EventKind::clock) return event.a != 0 || event.b != 0;
  return kind == EventKind::fact || kind == EventKind::operation || kind == EventKind::log ||
         kind == EventKind::output || kind == EventKind::deliver || kind == EventKind::corrupt ||
         kind == EventKind::byzantine || is_notable(event);
}

// A program takes several such steps for each sync.
bool is_internal_to_host(const TraceEvent& event) {
  const EventKind kind = event.kind;
  return kind == EventKind::timer || kind == EventKind::write || kind == EventKind::durable;
}

bool keeps_part_of_write(const TraceEvent& event) {
  return event.kind == EventKind::crash && event.a > 0 && event.b > 0;
}

void add_drop(const TraceEvent& event, TracedStep& sender) {
  constexpr size_t kMostDrops = 64;
  if (sender.drops.size() < kMostDrops) return sender.drops.push_back(event);
  ++sender.omitted_drops;
}

}  // namespace

StepCollector::StepCollector(const Violation& violation, const RunSpec& spec, const Names& names,
                             const FactPhrases& phrases,
                             const std::vector<PlantedStep>& mutant_steps)
    : violation_(violation),
      group_(spec.groups[violation.group]),
      names_(names),
      phrases_(phrases) {
  for (const PlantedStep& step : mutant_steps) mutant_steps_.emplace(step.step, step);
}

void StepCollector::take_call(const std::vector<TraceEvent>& events, Call call) {
  call_ = call;
  current_ = nullptr;
  if (steps_.size() > 4 * kSparedSteps) discard_steps(kSparedSteps);
  if (phrases_.hides_packets) {
    for (const TraceEvent& event : events) take_single(event);
  } else if (phrases_.shows_messages && !call.violates && !events.empty() &&
             std::all_of(events.begin(), events.end(), is_internal_to_host)) {
    ++idle_timers_;
  } else {
    for (const TraceEvent& event : events) take(event);
    mark_mutant_step();
  }
}

// Healing restarts several nodes in one call, so the node decides among the call's steps.
void StepCollector::mark_mutant_step() {
  const auto planted = mutant_steps_.find(call_.number);
  if (planted == mutant_steps_.end() || current_ == nullptr) return;
  TracedStep* marked = current_;
  for (auto step = steps_.rbegin(); step != steps_.rend(); ++step) {
    if (step->last_call != call_.number) break;
    if (step->numbered && step->trigger.node == planted->second.node) marked = &*step;
  }
  if (!marked->mutant) marked->mutant = planted->second;
}

void StepCollector::skip_call(const std::vector<TraceEvent>& events) {
  for (const TraceEvent& event : events) {
    if (event.kind == EventKind::deliver || event.kind == EventKind::drop) take_arrival(event);
    if (is_message_event(event.kind)) messages_.take(event, count_);
  }
}

std::vector<TracedStep> StepCollector::finish(Time end) {
  for (auto& [id, message] : undelivered_) {
    TraceEvent& send = message.send;
    const bool withheld = send.b >= static_cast<uint64_t>(kMaxDuration.ns);
    if (send.time == end || !(withheld || messages_.is_slow(end - send.time))) continue;
    std::swap(send.node, send.peer);  // as in a drop
    if (TracedStep* sender = find(message.sender)) add_drop(send, *sender);
  }
  for (TracedStep& step : steps_) {
    if (step.receives_lie()) step.similar_lies = received_lies_[step.lie_kind()];
    if (!step.after_healing || !step.numbered) continue;
    const Shape shape = shape_of(step.trigger);
    step.in_cycle = step.in_cycle && after_healing_[shape] > 2;
    // The cycle also stands for its first turn.
    step.repeats = step.repeats || (after_healing_[shape] > 2 && in_cycle_.contains(shape));
  }
  discard_steps(1);
  return std::move(steps_);
}

void StepCollector::take(const TraceEvent& event) {
  const bool arrives = event.kind == EventKind::deliver || event.kind == EventKind::drop;
  if (arrives && event.node != event.peer) take_arrival(event);
  if (event.kind == EventKind::drop) {
    messages_.take(event, count_);
    return;
  }
  if (event.kind == EventKind::phase && violation_.kind == ViolationKind::liveness && !healed_) {
    healed_ = true;
    before_healing_ = count_;
    settled_ = event.time + (violation_.time - event.time) / 2;
  }
  const bool to_itself = arrives && event.node == event.peer;
  const bool handler_fails = call_.violates && (violation_.kind == ViolationKind::node_failure ||
                                                is_sanitizer_report(violation_));
  const MessageJourney own = to_itself ? take_own_message(event.node) : MessageJourney{};
  if (to_itself) current_ = handler_fails || own.overtaken ? nullptr : step_in_progress(event);
  if (event.kind == EventKind::crash) self_sent_.erase(event.node);
  const bool begins = current_ == nullptr || !(to_itself || continues(*current_, event));
  if (begins) current_ = &begin_step(event, call_.number > 0 && is_numbered(event));
  TracedStep& step = *current_;
  const MessageJourney journey = messages_.take(event, step.number);
  step.last_call = call_.number;
  step.is_witness = step.is_witness || is_witness(violation_, event);
  if (violation_.kind == ViolationKind::safety && step.is_witness)  // see shrink/repeating_turn.h
    step.in_cycle |= violation_.cycle.begin <= event.number && event.number < violation_.cycle.end;
  if (event.kind == EventKind::send && event.node == event.peer) {
    self_sent_[event.node].push_back(step.number);
  } else if (event.kind == EventKind::send) {
    undelivered_[message_of(event)] = {event, step.index};
    step.sends = true;
  }
  follow_deviations(event, step);
  if (begins) step.journey = to_itself ? own : journey;
  const bool is_sync = event.kind == EventKind::durable;
  const bool ends_write = is_sync || keeps_part_of_write(event);
  if (begins) step.caused_by = ends_write ? last_writer_[event.node] : step.journey.sent_in;
  if (begins && step.numbered && !is_sync) last_handler_[event.node] = step.number;
  if (event.kind == EventKind::write) last_writer_[event.node] = last_handler_[event.node];
  if ((!begins || call_.number == 0) && is_reported(event)) add_effect(event, step);
}

// A sampled deviation precedes the send of its message, and a chosen lie follows it.
void StepCollector::follow_deviations(const TraceEvent& event, TracedStep& step) {
  if (const Deviation* deviation = deviation_of(event)) {
    byzantine_.insert(event.node);
    if (!deviation->told) return;
    (event.a == 0 ? unsent_deviations_ : deviations_[message_of(event)]).push_back(event);
  } else if (event.kind == EventKind::send && !unsent_deviations_.empty()) {
    deviations_[message_of(event)] = std::exchange(unsent_deviations_, {});
  } else if (event.kind == EventKind::deliver && event.node != event.peer) {
    const auto found = deviations_.find(message_of(event));
    if (found != deviations_.end()) step.deviations = found->second;
    if (step.receives_lie()) ++received_lies_[step.lie_kind()];
  }
}

// Real servers have thousands of packets and wake-ups even in the shortest run, so only faults and
// completed operations count as steps.
void StepCollector::take_single(const TraceEvent& event) {
  // A node that fails is stopped in the event of its violation, which is no fault.
  const bool stops = event.kind == EventKind::crash && violation_.node.valid();
  if (event.number + (stops ? 1 : 0) > violation_.event) return;
  if (event.kind == EventKind::log) {
    const auto& line = event.payload.as<LogLine>();
    if (line.remark == Remark::refusal && !refusals_.insert(line.text).second) return;
  } else if (event.kind == EventKind::fact) {
    if (!phrases_.predicate || phrases_.predicate(fact_of(event, names_.groups())).empty()) return;
  } else if (!is_completion(event) && !is_notable(event)) {
    if (event.kind == EventKind::operation) invoked_[{event.node, event.op.number}] = event.time;
    return;
  }
  const bool is_fault = is_notable(event) && event.kind != EventKind::phase;
  TracedStep& step = begin_step(event, is_fault || is_completion(event));
  step.is_witness = is_witness(violation_, event);
  if (!is_completion(event)) return;
  const auto open = invoked_.extract({event.node, event.op.number});
  step.invoked = open ? open.mapped() : event.time;
}

void StepCollector::take_arrival(const TraceEvent& event) {
  const auto message = undelivered_.extract(message_of(event));
  TracedStep* sender = message ? find(message.mapped().sender) : nullptr;
  if (sender == nullptr) return;
  if (event.kind == EventKind::deliver) {
    sender->is_received = true;
    return;
  }
  add_drop(event, *sender);
  if (healed_ && is_lost_by_its_link(event)) sender->loses_after_healing = true;
}

// Returns whether the event belongs to the step that has begun earlier in this call.
bool StepCollector::continues(const TracedStep& step, const TraceEvent& event) const {
  if (call_.number == 0) return true;
  const TraceEvent& trigger = step.trigger;
  const bool own = step.numbered && trigger.node == event.node;
  switch (event.kind) {
    case EventKind::start:
    case EventKind::clock:
      return false;
    case EventKind::crash:  // of a handler that has thrown
      return own && trigger.kind != EventKind::crash && !event.note;
    case EventKind::durable:
      return own;
    case EventKind::disk_fault:
      return own && !is_wipe(event);
    default:
      return !is_notable(event);
  }
}

TracedStep& StepCollector::begin_step(const TraceEvent& event, bool numbered) {
  TracedStep& step = steps_.emplace_back();
  step.index = entries_++;
  step.numbered = numbered;
  step.number = count_ += numbered ? 1 : 0;
  step.first_call = call_.number;
  step.trigger = event;
  step.after_healing = healed_;
  step.is_byzantine = byzantine_.contains(event.node);
  if (event.kind == EventKind::timer) step.overdue = call_.overdue;
  if (healed_ && numbered) place_in_cycle(step);
  return step;
}

void StepCollector::add_effect(const TraceEvent& event, TracedStep& step) const {
  constexpr size_t kAtEachEnd = 24;
  std::vector<TraceEvent>& effects = step.effects;
  if (effects.size() >= 2 * kAtEachEnd) {
    const auto spare = std::find_if(effects.begin() + kAtEachEnd, effects.end(),
                                    [&](const auto& one) { return !is_witness(violation_, one); });
    if (spare != effects.end()) {
      effects.erase(spare);
      ++step.omitted_effects;
    }
  }
  effects.push_back(event);
}

StepCollector::Shape StepCollector::shape_of(const TraceEvent& trigger) {
  return {trigger.node, trigger.peer, trigger.kind, trigger.detail,
          trigger.payload ? trigger.payload.name() : ""};
}

// A livelock has a known turn. A cluster that hangs repeats only heartbeats and retries: its turn
// has one step of each shape, from the first timer after the middle of the phase.
void StepCollector::place_in_cycle(TracedStep& step) {
  const TraceEvent& trigger = step.trigger;
  // A state can recur within a single step, through a node's messages to itself.
  constexpr uint64_t kFewestEvents = 64;
  EventRange turn = violation_.cycle;
  turn.begin = std::min(turn.begin, turn.end - std::min(turn.end, kFewestEvents));
  const Shape shape = shape_of(trigger);
  step.repeats = ++after_healing_[shape] > 1;
  if (!violation_.witnesses.empty()) return;  // one step has broken an eventual invariant
  const bool may_begin =
      trigger.kind == EventKind::timer || trigger.time - settled_ > violation_.time - trigger.time;
  const bool inside = turn.empty() ? trigger.time >= settled_ && (may_begin || !in_cycle_.empty())
                                   : turn.begin <= trigger.number && trigger.number < turn.end;
  step.in_cycle = inside && in_cycle_.insert(shape).second;
}

// The node's oldest message to itself is overtaken if the node has taken another step since.
MessageJourney StepCollector::take_own_message(NodeId node) {
  MessageJourney out;
  std::deque<uint64_t>& senders = self_sent_[node];
  if (senders.empty()) return out;
  out.sent_in = senders.front();
  senders.pop_front();
  for (auto step = steps_.rbegin(); step != steps_.rend() && step->number > out.sent_in; ++step)
    out.overtaken |= step->numbered && step->trigger.node == node && step->trigger.peer != node;
  return out;
}

// A message to the node itself that arrives at once is part of the step that sent it.
TracedStep* StepCollector::step_in_progress(const TraceEvent& event) {
  for (auto step = steps_.rbegin(); step != steps_.rend(); ++step) {
    if (step->trigger.time != event.time) break;
    if (step->first_call == 0 || (step->numbered && step->trigger.node == event.node)) {
      return &*step;
    }
    if (call_.violates) break;
  }
  return nullptr;
}

TracedStep* StepCollector::find(uint64_t index) {
  const auto found = std::partition_point(
      steps_.begin(), steps_.end(), [&](const TracedStep& step) { return step.index < index; });
  return found != steps_.end() && found->index == index ? &*found : nullptr;
}

// In a busy run, timers fire during many ordinary deliveries.
void StepCollector::mark_late_messages() {
  constexpr uint64_t kBusySteps = 60;
  std::set<uint64_t> late;
  for (TracedStep& step : steps_) {
    MessageJourney& journey = step.journey;
    const bool busy = count_ - after_healing() > kBusySteps || step.after_healing;
    if (busy && !journey.slow) journey.timed_out = kNoNode;
    if (journey.is_late()) late.insert(step.number);
    step.is_late = journey.is_out_of_order() || journey.timed_out.valid() ||
                   (journey.slow && late.contains(journey.sent_in));
  }
}

// Keeps the most relevant steps, the last `spared` ones, and all that a short run shows.
void StepCollector::discard_steps(size_t spared) {
  mark_late_messages();
  rate_steps(violation_, group_, names_.groups(), phrases_, steps_);
  if (steps_.size() <= kKeptSteps) return;
  std::vector<Relevance> ratings;
  ratings.reserve(steps_.size());
  for (const TracedStep& step : steps_) ratings.push_back(step.relevance);
  const std::vector<bool> selected = most_relevant(ratings, kKeptSteps);
  const bool is_short = count_ - after_healing() <= kStepsOfShortRun;
  std::vector<TracedStep> kept;
  for (size_t i = 0; i < steps_.size(); ++i) {
    const bool is_of_short_run = is_short && steps_[i].numbered && !steps_[i].after_healing;
    if (selected[i] || is_of_short_run || i + spared >= steps_.size())
      kept.push_back(std::move(steps_[i]));
  }
  steps_ = std::move(kept);
  for (TracedStep& step : steps_) {  // a spared step may have lost it
    if (step.prerequisite && find(*step.prerequisite) == nullptr) step.prerequisite.reset();
  }
}

}  // namespace ordain
