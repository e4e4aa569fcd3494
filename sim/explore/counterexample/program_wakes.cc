#include "sim/explore/counterexample/program_wakes.h"

#include <algorithm>

#include "sim/base/interrupted.h"
#include "sim/base/text.h"
#include "sim/platform/run_ahead.h"
#include "sim/run/export/event_text.h"
#include "sim/world/program_timers.h"

namespace ordain {

void ProgramWakes::take(const TraceEvent& event, const World& after_step) {
  if (event.kind != EventKind::timer) return;
  const ProgramWake cause = wake_by(after_step.groups(), event.node, event.detail);
  if (cause == ProgramWake::none) return;
  if (ProgramTimers::of(after_step.table(event.node)) == nullptr) return;
  wakes_[event.number] = {event.node, after_step.local_time(event.node),
                          cause == ProgramWake::sync_returned};
}

// Each name costs a copy of a process, so a long run gets them only for its most relevant steps.
std::set<uint64_t> ProgramWakes::events_to_name(const std::vector<TracedStep>& steps) const {
  constexpr size_t kShortRun = 60, kStepsOfLongRun = 20;
  std::vector<Relevance> ratings;
  ratings.reserve(steps.size());
  for (const TracedStep& step : steps) ratings.push_back(step.relevance);
  const std::vector<bool> is_relevant = most_relevant(ratings, kStepsOfLongRun);
  std::set<uint64_t> out;
  for (size_t i = 0; i < steps.size(); ++i) {
    if (steps.size() > kShortRun && !is_relevant[i]) continue;
    for (const uint64_t event : {steps[i].trigger.number, steps[i].journey.timer_event}) {
      if (wakes_.contains(event) && !wakes_.at(event).is_sync) out.insert(event);
    }
  }
  return out;
}

std::map<uint64_t, std::string> ProgramWakes::timer_names(Run run, const std::set<uint64_t>& events,
                                                          const std::function<bool()>& stop) const {
  constexpr Duration kRounding = milliseconds(1);  // of a runtime's timeouts
  const World& world = run.world();
  std::map<uint64_t, std::string> out;
  for (const uint64_t event : events) {
    while (world.trace().count() < event && run.step()) {
      if (platform::asks_to_stop(stop)) throw Interrupted{};
    }
    const Wake& wake = wakes_.at(event);
    const ProgramTimers& program = *ProgramTimers::of(world.table(wake.node));
    if (program.is_in_handler(world.slot(wake.node))) continue;
    const auto timers = program.program_timers(world.slot(wake.node));
    if (!timers) break;  // the program does not list them
    const auto first = std::min_element(
        timers->begin(), timers->end(),
        [](const ProgramTimer& a, const ProgramTimer& b) { return a.due < b.due; });
    if (first != timers->end() && first->due <= wake.time + kRounding)
      out[event] = single_line(shortened(first->name, 40));
  }
  return out;
}

void ProgramWakes::describe(const RunSpec& spec, uint64_t seed, const std::function<bool()>& stop,
                            std::vector<TracedStep>& steps) const {
  if (wakes_.empty()) return;
  std::map<uint64_t, std::string> names;
  if (const auto events = events_to_name(steps); !events.empty())
    names = timer_names(Run(spec, seed, {.stop_at_violation = false}), events, stop);
  for (TracedStep& step : steps) {
    if (names.contains(step.trigger.number)) step.program_timer = names[step.trigger.number];
    const uint64_t timeout = step.journey.timer_event;
    if (names.contains(timeout)) {
      step.journey.wake = "'s " + names[timeout] + " timer fired";
    } else if (wakes_.contains(timeout)) {
      step.journey.wake = wakes_.at(timeout).is_sync ? "'s fsync returned" : " woke up";
    }
  }
}

}  // namespace ordain
