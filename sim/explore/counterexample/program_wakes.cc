#include "sim/explore/counterexample/program_wakes.h"

#include <algorithm>

#include "sim/base/interrupted.h"
#include "sim/base/text.h"
#include "sim/platform/run_ahead.h"

namespace ordain {

void ProgramWakes::take(const TraceEvent& event, const World& after_step) {
  const bool is_timer = event.kind == EventKind::timer, starts = event.kind == EventKind::start;
  if (!is_timer && !starts && event.kind != EventKind::deliver) return;
  const ProgramTimers* program = ProgramTimers::of(after_step.table(event.node));
  if (program == nullptr) return;
  using Cause = ProgramTimers::Wake;
  const Cause cause = is_timer ? program->wake_by(event.detail) : Cause::none;
  Handler& handler = handlers_[event.node];
  // A message that arrives meanwhile is handled next, with no idle moment in between.
  if (cause == Cause::none) handler.alarm.reset();
  if (cause == Cause::time_passed && !handler.goes_on)
    handler.alarm = {event.number, event.node, after_step.local_time(event.node)};
  if (cause != Cause::none) wakes_[event.number] = {cause == Cause::sync_returned, handler.alarm};
  handler.goes_on =
      after_step.is_up(event.node) && program->is_in_handler(after_step.slot(event.node));
}

// Each name costs a copy of a process, so a long run gets them only for its most relevant steps.
std::map<uint64_t, ProgramWakes::Alarm> ProgramWakes::alarms_to_name(
    const std::vector<TracedStep>& steps) const {
  constexpr size_t kMostSteps = 30;
  std::vector<Relevance> ratings;
  ratings.reserve(steps.size());
  for (const TracedStep& step : steps) ratings.push_back(step.relevance);
  std::vector<size_t> order = by_relevance(ratings);
  order.resize(std::min(order.size(), kMostSteps));
  std::map<uint64_t, Alarm> out;
  for (const size_t i : order) {
    const auto wake = wakes_.find(steps[i].trigger.number);
    if (wake != wakes_.end() && wake->second.alarm)
      out[wake->second.alarm->event] = *wake->second.alarm;
  }
  return out;
}

std::map<uint64_t, std::string> ProgramWakes::timer_names(Run run,
                                                          const std::map<uint64_t, Alarm>& alarms,
                                                          const std::function<bool()>& stop) {
  constexpr Duration kRounding = milliseconds(1);  // of a runtime's timeouts
  const World& world = run.world();
  std::map<uint64_t, std::string> out;
  for (const auto& [event, alarm] : alarms) {
    while (world.trace().count() < event && run.step()) {
      if (platform::asks_to_stop(stop)) throw Interrupted{};
    }
    const auto timers =
        ProgramTimers::of(world.table(alarm.node))->program_timers(world.slot(alarm.node));
    if (!timers) break;  // the program does not list them
    const auto first = std::min_element(
        timers->begin(), timers->end(),
        [](const ProgramTimer& a, const ProgramTimer& b) { return a.due < b.due; });
    if (first != timers->end() && first->due <= alarm.time + kRounding)
      out[event] = shortened(first->name, 40);
  }
  return out;
}

void ProgramWakes::describe(const RunSpec& spec, uint64_t seed, const std::function<bool()>& stop,
                            std::vector<TracedStep>& steps) const {
  if (wakes_.empty()) return;
  std::map<uint64_t, std::string> names;
  if (const auto alarms = alarms_to_name(steps); !alarms.empty())
    names = timer_names(Run(spec, seed, {.stop_at_violation = false}), alarms, stop);
  for (TracedStep& step : steps) {
    const auto wake = wakes_.find(step.trigger.number);
    if (wake == wakes_.end()) continue;
    const auto& [is_sync, alarm] = wake->second;
    step.wake = is_sync ? "'s fsync returns" : " wakes up";
    if (!alarm || !names.contains(alarm->event)) continue;
    const std::string timer = names.at(alarm->event) + " timer";
    step.wake = alarm->event == wake->first
                    ? "'s " + timer + " fires"
                    : (is_sync ? step.wake : " continues") + " after its " + timer + " fired";
  }
}

}  // namespace ordain
