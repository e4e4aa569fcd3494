#include "sim/explore/cause/why.h"

#include <algorithm>

namespace ordain {
namespace {

// For each half of the search; where runs are long, less is tried.
constexpr uint64_t kMostEvents = 30'000'000;

constexpr uint32_t kPoints = 16;  // evenly over the run; about as many more narrow the step down
constexpr uint32_t kContinuations = 16;
constexpr uint32_t kFewest = 2;

bool avoided(const CurvePoint& point) { return point.violated < point.continuations; }

// Partitions, pauses and losses only shape the schedule, so they never count.
bool resembles_a_step(const Candidate& candidate, const TraceEvent& event,
                      const NumberedSteps& shrunk) {
  const auto resembles = [&](const NumberedStep& step) {
    if (candidate.kind == CauseKind::message) {
      return !step.late.empty() && step.message == event.payload.name();
    }
    if (candidate.kind != CauseKind::fault || !step.numbered) return false;
    // A crash matters if the node comes back with less than it had.
    return step.kind == (event.kind == EventKind::crash ? EventKind::start : event.kind);
  };
  return std::any_of(shrunk.steps.begin(), shrunk.steps.end(), resembles);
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
  for (Candidate& candidate : candidates_) {
    const TraceEvent* event = failed_.event(candidate.event);
    candidate.in_counterexample =
        shrunk_ != nullptr && event != nullptr && resembles_a_step(candidate, *event, *shrunk_);
  }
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
