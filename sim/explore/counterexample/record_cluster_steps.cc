#include "sim/explore/counterexample/record_cluster_steps.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <utility>

#include "sim/base/interrupted.h"
#include "sim/base/text.h"
#include "sim/core/output.h"
#include "sim/run/export/event_sentence.h"
#include "sim/run/export/event_text.h"
#include "sim/run/export/recent_activity.h"

namespace ordain {
namespace {

class ClusterSteps {
 public:
  ClusterSteps(const Narrator& narrator, const Violation& violation)
      : narrator_(narrator), violation_(violation) {}

  void take(const TraceEvent& event) {
    constexpr size_t kMostMilestones = 40;
    recent_.take(event);
    const bool completes = event.kind == EventKind::operation && event.op.phase != OpPhase::invoke;
    if (completes || is_fault(event)) numbered_.push_back(event.number);
    if (completes && is_blamed(event)) blamed_.emplace(event.number, event);
    const bool is_milestone =
        is_notable(event) ||
        (event.kind == EventKind::fact && narrator_.entry(event, Importance::notable)) ||
        is_about_files(event) ||
        (is_remark(event) && remarks_.insert(event.payload.as<LogLine>().text).second);
    if (!is_milestone) return;
    if (shown_.size() == kMostMilestones)
      shown_.erase(std::next(shown_.begin(), kMostMilestones / 4));
    shown_.emplace(event.number, event);
  }

  NumberedSteps finish(uint64_t last_event, const Names& names, std::vector<TraceEvent>* events) {
    for (TraceEvent& event : recent_.before(last_event)) {
      if (!is_startup_log(event)) shown_.emplace(event.number, event);
    }
    shown_.insert(blamed_.begin(), blamed_.end());
    constexpr size_t kLastHighlighted = 4;
    NumberedSteps out;
    out.count = numbered_.size();
    uint64_t previous = 0;
    for (const auto& [number, event] : shown_) {
      NumberedStep& step = out.steps.emplace_back();
      const auto after = std::upper_bound(numbered_.begin(), numbered_.end(), number);
      step.number = static_cast<uint64_t>(after - numbered_.begin());
      step.numbered = step.number > 0 && *std::prev(after) == number;
      step.follows_gap =
          step.number - std::exchange(previous, step.number) > (step.numbered ? 1 : 0);
      step.highlighted = is_fault(event) || is_about_files(event) || blamed_.contains(number) ||
                         shown_.size() - out.steps.size() < kLastHighlighted;
      step.kind = event.kind;
      step.event = number;
      step.time = event.time;
      if (event.node.valid()) step.node = names.node(event.node);
      step.text = single_line(narrator_.entry(event).value_or(TimelineEntry{}).text);
      if (events != nullptr) events->push_back(event);
    }
    return out;
  }

 private:
  static bool is_fault(const TraceEvent& event) {
    return is_notable(event) && event.kind != EventKind::phase;
  }

  static bool is_about_files(const TraceEvent& event) {
    if (!is_remark(event)) return false;
    const std::string& text = event.payload.as<LogLine>().text;
    return text.starts_with("ordain: the power loss dropped") ||
           text.starts_with("ordain: bit rot");
  }

  // The reason says when the operations of an anomaly ran.
  bool is_blamed(const TraceEvent& completion) const {
    return violation_.reason.find(" to " + format_seconds(completion.time.ns)) != std::string::npos;
  }

  // What a server logged before the first step says little about a wrong history.
  bool is_startup_log(const TraceEvent& event) const {
    return violation_.property == "consistent" && event.kind == EventKind::log &&
           !numbered_.empty() && event.number < numbered_.front();
  }

  const Narrator& narrator_;
  const Violation& violation_;
  std::map<uint64_t, TraceEvent> blamed_;  // by number
  RecentActivity recent_;
  std::vector<uint64_t> numbered_;        // the event of each step
  std::map<uint64_t, TraceEvent> shown_;  // by number
  std::set<std::string> remarks_;
};

}  // namespace

NumberedSteps record_cluster_steps(const RunSpec& spec, uint64_t seed, const Violation& violation,
                                   const RecordStepsOptions& options) {
  Run run(spec, seed, {.record_trace = true});
  const Names names(run.world());
  const Narrator narrator(names, options.phrases);
  ClusterSteps steps(narrator, violation);
  Trace& trace = run.world().trace();
  // A node that fails is stopped in the event of its violation, which is no fault.
  const auto precedes = [&](const TraceEvent& event) {
    return event.number < violation.event ||
           (event.number == violation.event && event.kind != EventKind::crash);
  };
  for (bool more = true;; more = run.step()) {
    for (const TraceEvent& event : trace.events()) {
      if (precedes(event)) steps.take(event);
    }
    if (!more || trace.count() > violation.event) break;
    if (options.stop && options.stop()) throw Interrupted{};
    trace.forget_events();
  }
  NumberedSteps out = steps.finish(violation.event, names, options.events);
  const std::string sentence = violation_sentence(violation);
  out.ending = single_line(sentence.substr(0, sentence.find('\n')));
  return out;
}

}  // namespace ordain
