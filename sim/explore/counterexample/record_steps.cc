#include "sim/explore/counterexample/record_steps.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "sim/base/interrupted.h"
#include "sim/base/text.h"
#include "sim/explore/counterexample/record_cluster_steps.h"
#include "sim/explore/counterexample/step_wording.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/world/liveness_stop.h"

namespace ordain {
namespace {

constexpr StepWindow::Sizes kUntilViolation{100, 10, 20, 30};
constexpr StepWindow::Sizes kAfterHealing{30, 16, 3, 6, 3};  // of a run that misses a goal
constexpr uint64_t kBusySteps = 60;
constexpr size_t kMostChanges = 16, kLongestValue = 100;
constexpr size_t kHighlightedLast = 3, kHighlightedOfAKind = 3, kHighlightedWhole = 6;
constexpr size_t kHighlightedMissed = 2;

bool is_missed_goal(const Violation& violation) {
  return !violation.node.valid() && violation.reason.starts_with("still pending: ");
}

// Groups the events of each call of Run::step() into steps.
class StepCollector {
 public:
  StepCollector(bool misses_goal, bool folds_timers)
      : misses_goal_(misses_goal), folds_timers_(folds_timers) {}

  void take_call(const std::vector<TraceEvent>& events, uint64_t call, bool violates) {
    call_ = call;
    violates_ = violates;
    current_ = nullptr;
    if (folds_timers_ && !violates && events.size() == 1 &&
        events.front().kind == EventKind::timer) {
      ++idle_timers_;
      return;
    }
    for (const TraceEvent& event : events) take(event);
  }

  uint64_t count() const { return count_; }
  uint64_t after_healing() const { return healed_ ? count_ - before_healing_ : 0; }
  uint64_t idle_timers() const { return idle_timers_; }
  std::vector<TracedStep> finish(Time end) {
    for (auto& [id, send] : undelivered_) {
      const bool withheld = send.b >= static_cast<uint64_t>(kMaxDuration.ns);
      if (send.time == end || !(withheld || messages_.is_slow(end - send.time))) continue;
      std::swap(send.node, send.peer);  // as in a drop
      if (TracedStep* sender = sender_of(send, send.number)) sender->add_drop(send);
    }
    std::vector<TracedStep> out = before_.take();
    for (TracedStep& step : after_.take()) out.push_back(std::move(step));
    return out;
  }

 private:
  void take(const TraceEvent& event) {
    if (event.kind == EventKind::send && event.node != event.peer) {
      undelivered_[message_of(event)] = event;
    } else if (event.kind == EventKind::deliver || event.kind == EventKind::drop) {
      undelivered_.erase(message_of(event));
    }
    if (event.kind == EventKind::drop) return add_drop(event);
    if (event.kind == EventKind::phase && misses_goal_) {
      healed_ = true;
      before_healing_ = count_;
    }
    StepWindow& window = healed_ ? after_ : before_;
    const bool to_itself = event.kind == EventKind::deliver && event.node == event.peer;
    if (to_itself) {  // it arrives at once, and is part of the step that sent it
      current_ = window.current_of(event.node, event.time);
      if (violates_ && current_ != window.last()) current_ = nullptr;
    }
    const bool begins = current_ == nullptr || !(to_itself || continues(*current_, event));
    if (begins) {
      current_ = &window.add({});
      current_->index = entries_++;
      current_->numbered = call_ > 0 && is_numbered(event);
      count_ += current_->numbered ? 1 : 0;
      current_->number = count_;
      current_->first_call = call_;
      current_->trigger = event;
    }
    TracedStep& step = *current_;
    const MessageJourney journey = messages_.take(event, step.number);
    step.last_call = call_;
    step.last_event = event.number;
    if (event.kind == EventKind::send && event.node == event.peer)
      self_sent_[event.node] = step.number;
    if (begins) step.journey = journey;
    if (begins && to_itself) step.journey.sent_in = self_sent_[event.node];
    if ((!begins || call_ == 0) && is_reported(event)) step.add_effect(event);
  }

  void add_drop(const TraceEvent& event) {
    if (event.node == event.peer) return;
    TracedStep* sender = sender_of(event, messages_.take(event, count_).sent_event);
    if (sender == nullptr) return;
    sender->add_drop(event);
    if (healed_ && is_lost_by_its_link(event)) sender->loses_after_healing = true;
  }

  TracedStep* sender_of(const TraceEvent& drop, uint64_t sent) {
    TracedStep* out = after_.find(drop.peer, sent);
    return out != nullptr ? out : before_.find(drop.peer, sent);
  }

  // Returns whether the event belongs to the step that has begun earlier in this call.
  bool continues(const TracedStep& step, const TraceEvent& event) const {
    if (call_ == 0) return true;
    const TraceEvent& trigger = step.trigger;
    const bool own = step.numbered && trigger.node == event.node;
    switch (event.kind) {
      case EventKind::start:
      case EventKind::clock:
        return false;
      case EventKind::crash:  // of a handler that has thrown
        return own && trigger.kind != EventKind::crash;
      case EventKind::durable:
        return own;
      case EventKind::disk_fault:
        return own && !is_wipe(event);
      default:
        return !is_notable(event);
    }
  }

  static bool is_numbered(const TraceEvent& event) {
    const EventKind kind = event.kind;
    if (kind == EventKind::crash) return !is_liveness_stop(event);
    return kind == EventKind::deliver || kind == EventKind::timer || kind == EventKind::durable ||
           kind == EventKind::start || kind == EventKind::clock || is_wipe(event);
  }

  static bool is_reported(const TraceEvent& event) {
    const EventKind kind = event.kind;
    if (kind == EventKind::clock) return event.a != 0 || event.b != 0;
    return kind == EventKind::fact || kind == EventKind::operation || kind == EventKind::log ||
           kind == EventKind::output || kind == EventKind::deliver || kind == EventKind::corrupt ||
           is_notable(event);
  }

  const bool misses_goal_, folds_timers_;
  bool healed_ = false;
  bool violates_ = false;          // this call does, so its step must come last
  TracedStep* current_ = nullptr;  // the step that this call has last added to
  StepWindow before_{kUntilViolation}, after_{kAfterHealing};
  LateMessages messages_;
  std::map<MessageId, TraceEvent> undelivered_;  // the sends
  std::map<NodeId, uint64_t> self_sent_;  // the last step that sent a message to its own node
  uint64_t call_ = 0, entries_ = 0, count_ = 0, before_healing_ = 0, idle_timers_ = 0;
};

void throw_if_stopped(const RecordStepsOptions& options) {
  if (options.stop && options.stop()) throw Interrupted{};
}

// Simulates up to the end of the step that violates the property. A property may report that late.
void collect_steps(Run& run, const Violation& violation, const RecordStepsOptions& options,
                   StepCollector& collector) {
  const auto is_wanted = [&](const Violation& other) {
    return other.fingerprint == violation.fingerprint && other.event == violation.event;
  };
  Trace& trace = run.world().trace();
  bool more = true;
  for (uint64_t call = 0;; ++call) {
    const std::vector<Violation>& found = run.report().violations();
    const bool violates =
        trace.count() > violation.event || std::any_of(found.begin(), found.end(), is_wanted);
    collector.take_call(trace.events(), call, violates);
    if (violates || !more) return;
    throw_if_stopped(options);
    trace.forget_events();
    more = run.step();
  }
}

std::string state_of(const World& world, NodeId node) {
  const GroupNames inside(world.groups(), world.groups().of(node));
  std::string out;
  JsonWriter writer(out, &inside);
  world.table(node).write_json(world.slot(node), writer);
  return out;
}

void add_state_changes(Run run, const std::vector<TracedStep>& traced,
                       const RecordStepsOptions& options, std::vector<NumberedStep>& out) {
  std::multimap<uint64_t, size_t> looks;  // by call: the steps that begin after it or end with it
  for (size_t i = 0; i < traced.size(); ++i) {
    if (!traced[i].numbered || traced[i].trigger.kind == EventKind::crash) continue;
    looks.emplace(traced[i].first_call - 1, i);
    looks.emplace(traced[i].last_call, i);
  }
  std::vector<std::string> before(traced.size());
  uint64_t calls = 0;
  for (const auto& [call, i] : looks) {
    for (; calls < call; ++calls) {
      throw_if_stopped(options);
      run.step();
    }
    std::string state = state_of(run.world(), traced[i].trigger.node);
    if (call < traced[i].first_call) {
      before[i] = std::move(state);
      continue;
    }
    std::vector<FieldChange>& changes = out[i].changes;
    changes = state_changes(std::exchange(before[i], {}), state, kLongestValue);
    out[i].omitted_changes = changes.size() - std::min(changes.size(), kMostChanges);
    changes.resize(changes.size() - out[i].omitted_changes);
  }
}

// Highlights the last steps, also those before healing, and the latest late messages and faults.
// Steps of clients only pass on what servers did, so they do not count towards the last steps.
// With `losses`, a lost message counts as a fault.
void highlight(const std::vector<TracedStep>& traced, const Groups& groups, bool losses,
               NumberedSteps& out) {
  size_t servers = 0, all = 0, out_of_order = 0, timed_out = 0, faults = 0;
  for (size_t i = traced.size(); i-- > 0;) {
    const TracedStep& step = traced[i];
    const EventKind kind = step.trigger.kind;
    bool shown =
        out.count <= kHighlightedWhole || (servers < kHighlightedLast && all < kHighlightedWhole);
    if (step.numbered && groups.is_server(step.trigger.node)) ++servers;
    if (step.numbered) ++all;
    if (kind == EventKind::phase && out.liveness) {
      shown = true;
      servers = all = 0;
    } else if (step.journey.is_out_of_order()) {
      shown = ++out_of_order <= kHighlightedOfAKind || shown;
    } else if (!out.steps[i].late.empty()) {
      shown = ++timed_out + out_of_order <= kHighlightedOfAKind || shown;
    } else if ((step.numbered && is_notable(step.trigger)) || (losses && !step.drops.empty())) {
      shown = ++faults <= kHighlightedOfAKind || shown;
    }
    out.steps[i].highlighted = shown;
  }
}

// Highlights the latest steps with a lost or undelivered message whose receiver went on without it.
void highlight_missed(const std::vector<TracedStep>& traced, NumberedSteps& out) {
  std::set<NodeId> act_later;
  for (size_t i = traced.size(), shown = 0; i-- > 0 && shown < kHighlightedMissed;) {
    const TracedStep& step = traced[i];
    const auto is_missed = [&](const TraceEvent& drop) { return act_later.contains(drop.node); };
    if (step.loses_after_healing || std::any_of(step.drops.begin(), step.drops.end(), is_missed)) {
      out.steps[i].highlighted = true;
      ++shown;
    }
    if (step.numbered && !is_notable(step.trigger)) act_later.insert(step.trigger.node);
  }
}

std::vector<TraceEvent> events_of(const std::vector<TracedStep>& traced) {
  std::vector<TraceEvent> out;
  for (const TracedStep& step : traced) {
    if (step.first_call > 0) out.push_back(step.trigger);
    out.insert(out.end(), step.effects.begin(), step.effects.end());
    for (const TraceEvent& drop : step.drops) {
      if (drop.kind == EventKind::drop) out.push_back(drop);
    }
  }
  std::sort(out.begin(), out.end(),
            [](const TraceEvent& a, const TraceEvent& b) { return a.number < b.number; });
  return out;
}

std::string ending_of(const Violation& violation) {
  if (!is_missed_goal(violation)) return violation_sentence(violation);
  return violation.property + " still does not hold at " + format_seconds(violation.time.ns) +
         "; " + violation.reason.substr(violation.reason.find("pending"));
}

}  // namespace

NumberedSteps record_steps(const RunSpec& spec, uint64_t seed, const Violation& violation,
                           const RecordStepsOptions& options) {
  if (!spec.group().naming.servers.empty()) {
    return record_cluster_steps(spec, seed, violation, options);
  }
  const bool programs = options.phrases.shows_messages;
  NumberedSteps out;
  out.liveness = is_missed_goal(violation);
  out.ending = single_line(ending_of(violation));
  Run run(spec, seed, {.record_trace = true, .stop_at_violation = false});
  const Names names(run.world());
  StepCollector collector(out.liveness, programs);
  collect_steps(run, violation, options, collector);
  out.count = collector.count();
  out.after_healing = collector.after_healing();
  out.idle_timers = collector.idle_timers();

  std::vector<TracedStep> traced = collector.finish(run.world().now());
  uint64_t next = 0;
  const bool quiet_start =
      traced.size() > 1 && traced[0].effects.empty() && traced[0].drops.empty();
  if (quiet_start) {
    traced.erase(traced.begin());
    next = 1;
  }
  std::set<uint64_t> late_steps;
  for (TracedStep& step : traced) {
    const bool busy =
        out.count - out.after_healing > kBusySteps || step.number > out.count - out.after_healing;
    if (busy && !step.journey.slow) step.journey.timed_out = kNoNode;
    out.steps.push_back(word_step(step, names, options.phrases));
    if (step.journey.is_late()) late_steps.insert(step.number);
    if (std::string& late = out.steps.back().late;
        late.empty() && step.journey.slow && late_steps.contains(step.journey.sent_in)) {
      late = "sent in step " + std::to_string(step.journey.sent_in) +
             " in response to a late message, and delayed";
    }
    out.steps.back().follows_gap = std::exchange(next, step.index + 1) != step.index;
  }
  highlight(traced, names.groups(), programs, out);
  highlight_missed(traced, out);
  if (!programs) {
    add_state_changes(Run(spec, seed, {.stop_at_violation = false}), traced, options, out.steps);
  }
  if (options.events != nullptr) *options.events = events_of(traced);
  return out;
}

}  // namespace ordain
