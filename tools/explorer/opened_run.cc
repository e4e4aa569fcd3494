#include "tools/explorer/opened_run.h"

#include <ordain/run.h>

#include <algorithm>

#include "sim/story/story.h"

namespace ordain::explorer {
namespace {

RunSpec bounded_spec(const Scenario& scenario, const Registry& registry, uint64_t most_events) {
  if (scenario.nodes.servers().size() + scenario.nodes.clients().size() >= EventColumns::kNobody) {
    throw InputError(scenario.source, Problem{"/nodes", "too many nodes for the explorer",
                                              "below 65535, clients included", ""});
  }
  RunSpec spec = api::prepare(registry, scenario).spec;
  spec.limits.events = std::min(spec.limits.events, most_events);
  return spec;
}

}  // namespace

OpenedRun::OpenedRun(Scenario scenario, uint64_t seed, const Registry& registry,
                     uint64_t most_events, bool grows)
    : registry_(registry),
      scenario_(std::move(scenario)),
      seed_(seed),
      spec_(bounded_spec(scenario_, registry, most_events)),
      names_(make_cast(spec_)),
      narrator_(scenario_, registry, names_),
      columns_(names_),
      truth_(registry, scenario_, names_),
      logs_(registry, scenario_),
      timeline_(
          spec_, seed,
          [&](const World& world, uint32_t step) {
            for (const TraceEvent& event : world.trace().events()) columns_.take(event, step);
            truth_.take_step(spec_, world, step);
          },
          grows) {
  nodes_ = timeline_.at(timeline_.steps()).world().size();
  if (!grows) find_warnings();
}

void OpenedRun::extend(Time end, const Timeline::See& see) {
  if (!spec_.story->first_added) scenario_.duration = spec_.duration = {end.ns};
  timeline_.extend(end, [&](const World& world, uint32_t step) {
    for (const TraceEvent& event : world.trace().events()) columns_.take(event, step);
    truth_.take_step(spec_, world, step);
    see(world, step);
  });
}

const Protocol& OpenedRun::protocol(uint16_t group) const {
  return *registry_.find(scenario_.groups[group].protocol);
}

uint32_t OpenedRun::step_of(uint64_t event) const {
  return event < columns_.size() ? columns_.steps()[event] : timeline_.steps();
}

}  // namespace ordain::explorer
