#include "sim/explore/cause/failed_run.h"

#include <algorithm>

#include "sim/platform/run_ahead.h"

namespace ordain {
namespace {

constexpr size_t kMostKept = 1'000'000;  // events, and choices

template <class T>
void forget_old(std::vector<T>& all, std::vector<uint32_t>& steps) {
  if (all.size() < 2 * kMostKept) return;
  all.erase(all.begin(), all.end() - kMostKept);
  steps.erase(steps.begin(), steps.end() - kMostKept);
}

void take_down(Run& run, uint32_t step, FailedRun& out) {
  Trace& trace = run.world().trace();
  const std::vector<TraceEvent>& events = trace.events();
  const uint64_t first = trace.count() - events.size();
  out.events.insert(out.events.end(), events.begin(), events.end());
  out.event_steps.resize(out.events.size(), step);
  out.choice_steps.resize(out.choices.size(), step);
  const std::vector<StruckFault>& struck = run.world().struck();
  while (out.strikes.size() < struck.size()) {
    out.strikes.push_back({struck[out.strikes.size()], step, first});
  }
  trace.forget_events();
  forget_old(out.events, out.event_steps);
  forget_old(out.choices, out.choice_steps);
}

}  // namespace

const TraceEvent* FailedRun::event(uint64_t number) const {
  const uint64_t first = events.front().number;
  return number < first || number - first >= events.size() ? nullptr : &events[number - first];
}

const TraceEvent& FailedRun::first_event(uint32_t step) const {
  const auto found = std::lower_bound(event_steps.begin(), event_steps.end(), step);
  const auto place = static_cast<size_t>(found - event_steps.begin());
  return events[std::min(place, events.size() - 1)];
}

uint32_t FailedRun::step_of(uint64_t number) const {
  const TraceEvent* found = event(number);
  return event_steps[found == nullptr ? 0 : static_cast<size_t>(found - events.data())];
}

FailedRun record_failed_run(const RunSpec& spec, uint64_t seed) {
  const platform::RunAheadScope scope;
  FailedRun out;
  RunOptions options;
  options.record_trace = true;
  options.choices = &out.choices;
  Run run(spec, seed, options);
  take_down(run, 0, out);
  uint32_t steps = 0;
  for (bool more = true; more;) {
    more = run.step();
    take_down(run, ++steps, out);
  }
  const RunResult result = run.finish();
  SIM_ASSERT(!result.violations.empty());
  out.violation = result.violations.front();
  // What a property finds out at the end happened before.
  while (out.events.size() > 1 && out.events.back().number > out.violation.event) {
    out.events.pop_back();
    out.event_steps.pop_back();
  }
  out.last_step = out.missed_goal() ? steps : out.event_steps.back();
  return out;
}

}  // namespace ordain
