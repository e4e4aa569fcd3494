#include "sim/explore/cause/why.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "sim/core/vector_clock.h"
#include "sim/explore/counterexample/late_messages.h"

namespace ordain {
namespace {

// For each half of the search; where runs are long, less is tried.
constexpr uint64_t kMostEvents = 30'000'000;

constexpr uint32_t kPoints = 16;  // evenly over the run; about as many more narrow the step down
constexpr uint32_t kContinuations = 16;
constexpr uint32_t kFewest = 2;

bool avoided(const CurvePoint& point) { return point.violated < point.continuations; }

// Counts the irregular events of a run by kind: a late message by its type, and a restart, a clock
// change or a wipe by its event kind. Partitions, pauses and losses only shape the schedule.
using Irregularities = std::map<std::pair<EventKind, std::string>, uint64_t>;

bool changes_a_node(EventKind kind) {
  return kind == EventKind::start || kind == EventKind::clock || kind == EventKind::disk_fault;
}

Irregularities irregularities_of(const NumberedSteps& shrunk) {
  Irregularities out;
  for (const NumberedStep& step : shrunk.steps) {
    if (!step.late.empty()) ++out[{EventKind::deliver, step.message}];
    if (step.numbered && changes_a_node(step.kind)) ++out[{step.kind, ""}];
  }
  return out;
}

// Counts only the causal past of the violation.
Irregularities irregularities_of(const FailedRun& failed) {
  Irregularities out;
  LateMessages journeys;
  const std::vector<bool> past = causal_past(failed.events);
  for (size_t i = 0; i < failed.events.size(); ++i) {
    const TraceEvent& event = failed.events[i];
    const bool late = journeys.take(event, failed.event_steps[i]).is_late();
    if (!past[i] || failed.event_steps[i] == 0) continue;
    if (late && event.kind == EventKind::deliver) {
      ++out[{event.kind, std::string(event.payload.name())}];
    }
    if (changes_a_node(event.kind)) ++out[{event.kind, ""}];
  }
  return out;
}

// The removal of any event shifts the schedule, so a run that then passes proves little. A
// candidate counts only if the violation follows no more events of its kind than the shrunk run
// needs: none of them can then be a bystander.
void mark_needed(const FailedRun& failed, const NumberedSteps& shrunk,
                 std::vector<Candidate>& candidates) {
  if (failed.events.empty() || failed.event_steps.front() > 0) return;  // the start is not kept
  Irregularities needed = irregularities_of(shrunk), present = irregularities_of(failed);
  for (Candidate& candidate : candidates) {
    const TraceEvent* event = failed.event(candidate.event);
    if (event == nullptr || !candidate.in_past || candidate.kind == CauseKind::loss) continue;
    // A crash matters if the node comes back with less than it had.
    Irregularities::key_type kind{event->kind == EventKind::crash ? EventKind::start : event->kind,
                                  ""};
    if (candidate.kind == CauseKind::message)
      kind = {EventKind::deliver, std::string(event->payload.name())};
    candidate.in_counterexample = present[kind] > 0 && present[kind] <= needed[kind];
  }
}

}  // namespace

WhySearch::WhySearch(const RunSpec& spec, uint64_t seed, Timeline& timeline,
                     const NumberedSteps* shrunk)
    : failed_(record_failed_run(spec, seed)),
      trials_(spec, seed, timeline),
      timeline_(timeline),
      shrunk_(shrunk) {
  const uint32_t points = std::min(kPoints, failed_.last_step);
  for (uint32_t i = points; i-- > 0;) {
    ahead_.push_back(static_cast<uint32_t>(uint64_t{failed_.last_step} * i / points));
  }
  if (ahead_.empty()) plan_trials();
}

bool WhySearch::advance() {
  ahead_.empty() ? seek_cause() : draw_curve();
  found_.runs = trials_.runs();
  return !ahead_.empty() || found_.tried < candidates_.size();
}

void WhySearch::draw_curve() {
  const bool begun = !found_.curve.empty() && found_.curve.back().step == ahead_.back();
  if (!begun) found_.curve.push_back({ahead_.back(), trials_.world(ahead_.back()).now(), 0, 0});
  CurvePoint& point = found_.curve.back();
  if (trials_.afresh(point.step, point.continuations++).violation) ++point.violated;
  const uint32_t enough = trials_.events() < kMostEvents ? kContinuations : kFewest;
  if (point.continuations < enough) return;
  ahead_.pop_back();
  if (ahead_.empty()) narrow_down();
  if (ahead_.empty()) plan_trials();
}

// Halfway between the last step from which a continuation passed and the next one.
void WhySearch::narrow_down() {
  std::vector<CurvePoint>& curve = found_.curve;
  std::sort(curve.begin(), curve.end(),
            [](const CurvePoint& a, const CurvePoint& b) { return a.step < b.step; });
  const auto last = std::find_if(curve.rbegin(), curve.rend(), avoided);
  if (last == curve.rend()) return;  // not even at the start
  const uint32_t behind = last == curve.rbegin() ? failed_.last_step : std::prev(last)->step;
  found_.unavoidable = behind;
  if (behind - last->step > 1) ahead_.push_back(last->step + (behind - last->step) / 2);
}

void WhySearch::plan_trials() {
  candidates_ = candidates(failed_, found_.unavoidable, timeline_);
  if (shrunk_ != nullptr) mark_needed(failed_, *shrunk_, candidates_);
  std::stable_partition(candidates_.begin(), candidates_.end(),
                        [](const Candidate& candidate) { return candidate.in_counterexample; });
  events_before_ = trials_.events();
}

// The first thing without which the run passes. Where there is none, the first one of the causal
// past without which this violation does not happen when it did.
void WhySearch::seek_cause() {
  if (found_.tried == candidates_.size()) return;
  const Candidate candidate = candidates_[found_.tried++];
  const Trial trial = trials_.without(candidate);
  if (trial.verdict == Verdict::pass) {
    found_.cause = Cause{candidate, std::nullopt};
  } else if (trial.violation && trial.violation->time > failed_.violation.time &&
             candidate.in_past && !found_.cause) {
    found_.cause = Cause{candidate, trial.violation};
  }
  const bool enough = trials_.events() - events_before_ > kMostEvents;
  if (trial.verdict == Verdict::pass || enough) candidates_.resize(found_.tried);
}

uint64_t WhySearch::percent() const {
  if (!ahead_.empty()) return std::min<uint64_t>(50 * found_.curve.size() / (2 * kPoints), 50);
  return 50 + 50 * (found_.tried + 1) / (candidates_.size() + 1);
}

}  // namespace ordain
