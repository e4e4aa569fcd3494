#include "tools/explorer/other_properties.h"

#include <algorithm>

#include "sim/base/strings.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/prepared_run.h"
#include "sim/story/story.h"

namespace ordain::explorer {
namespace {

RunSpec spec_with_other_properties(Scenario scenario, const Registry& registry) {
  for (ScenarioGroup& group : scenario.groups) {
    std::vector<std::string> others;
    for (const PropertyEntry& one : all_properties(*registry.find(group.protocol), group.plan)) {
      if (one.kind == PropertyKind::always && !one.on_request &&
          !is_listed(one.name, group.properties))
        others.push_back(one.name);
    }
    group.properties = std::move(others);
  }
  return prepare_run(scenario, registry).spec;
}

bool is_response_event(const TraceEvent& event) {
  return event.kind == EventKind::operation && event.op.phase != OpPhase::invoke;
}

}  // namespace

OtherProperties::OtherProperties(const Scenario& scenario, const Registry& registry)
    : run_(spec_with_other_properties(scenario, registry), scenario.seed,
           {.record_trace = true, .stop_at_violation = false}) {}

void OtherProperties::follow(Time end, uint64_t events) {
  Trace& trace = run_.world().trace();
  bool has_response = false;
  run_.set_end(end);
  while (trace.count() < events && run_.step_before_end()) {
    for (const TraceEvent& event : trace.events()) has_response |= is_response_event(event);
    trace.forget_events();
  }
  add(run_.report().violations());
  if (!has_response) return;
  Run ended = run_;  // some properties check the history only at the end of a run
  while (ended.step()) {
  }
  add(ended.finish().violations);
}

void OtherProperties::add(const std::vector<Violation>& found) {
  for (const Violation& violation : found) {
    if (violation.kind != ViolationKind::safety || violation.property == kStoryProperty) continue;
    if (violation.event >= run_.world().trace().count()) continue;
    const auto is_same = [&](const Violation& known) {
      return known.property == violation.property;
    };
    if (std::none_of(violations_.begin(), violations_.end(), is_same))
      violations_.push_back(violation);
  }
}

}  // namespace ordain::explorer
