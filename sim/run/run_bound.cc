#include "sim/run/run_bound.h"

#include "sim/core/trace_tap.h"

namespace ordain {
namespace {

std::vector<RunBound*> bounds_in(const Monitor& monitor, const Groups& groups) {
  std::vector<RunBound*> out;
  if (groups.subject() == TestSubject::protocol) return out;
  for (const auto& property : monitor.of(0).properties()) {
    if (!is_bound(property->name(), groups)) continue;  // which is cheaper than the cast
    if (auto* bound = dynamic_cast<RunBound*>(property.get())) out.push_back(bound);
  }
  return out;
}

}  // namespace

void open_bounds(const Monitor& monitor, World& world) {
  if (!bounds_in(monitor, world.groups()).empty()) TraceTap::open(world.trace());
}

void feed_bounds(const Monitor& monitor, World& world) {
  std::vector<TraceEvent>& events = TraceTap::events(world.trace());
  if (events.empty()) return;
  for (RunBound* bound : bounds_in(monitor, world.groups())) {
    for (const TraceEvent& event : events) bound->on_event(event, world.groups());
  }
  events.clear();
}

void check_bounds(const Monitor& monitor, World& world, const RunLimits& limits,
                  RunResult& result) {
  const std::vector<RunBound*> bounds = bounds_in(monitor, world.groups());
  if (bounds.empty() || !result.violations.empty()) return;
  feed_bounds(monitor, world);
  const RunBound::EndedRun run{result, world.groups(), limits};
  Report report;
  for (const RunBound* bound : bounds) {
    if (!result.undecided_cause.gave_up()) bound->check_counts(run, report);
  }
  for (const RunBound* bound : bounds) bound->check_ending(run, report);
  if (report.violations().empty()) return;
  result.violations = {report.violations().front()};
  result.set_undecided({});
  result.verdict = Verdict::violation;
}

void remove_bounds(GroupSpec& group) {
  std::erase_if(group.properties, [](const auto& make) {
    return dynamic_cast<const RunBound*>(make().get()) != nullptr;
  });
}

}  // namespace ordain
