#include "tools/cli/planted.h"

#include <algorithm>

#include "protocols/builtin.h"
#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/without_mutants.h"

namespace ordain::cli {

std::string Planted::text(const Names& names) const {
  const std::string name = mutant + (groups.empty() ? "" : " in " + join(groups, ", ")) + ": ";
  if (steps.empty()) return name + "did not act in this run";
  const PlantedStep& first = steps.front();
  return name + "acted " + (steps.size() == 1 ? "" : count(steps.size(), "time") + ", first ") +
         "at " + format_seconds(first.time.ns) + ", event " + std::to_string(first.event) +
         (first.node.valid() ? ", on " + names.node(first.node) : "");
}

void Planted::write(JsonWriter& out, const Names& names) const {
  out.begin_object();
  out.field("mutant", mutant);
  if (!groups.empty()) out.field("groups", groups);
  out.field("steps", steps.size());
  if (!steps.empty()) {
    const PlantedStep& first = steps.front();
    out.key("first");
    out.begin_object();
    out.field("event", first.event);
    out.field("virtual_time_ns", first.time);
    out.key("node");
    first.node.valid() ? out.string(names.node(first.node)) : out.null();
    out.end_object();
  }
  out.end_object();
}

std::vector<Planted> find_planted(const Scenario& scenario, const RunSpec& spec, uint64_t seed,
                                  Time until) {
  std::vector<Planted> out;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const std::string& mutant : group.plan.mutants) {
      auto known = std::find_if(out.begin(), out.end(),
                                [&](const Planted& planted) { return planted.mutant == mutant; });
      if (known == out.end()) known = out.insert(known, {mutant, {}, {}});
      if (!group.name.empty()) known->groups.push_back(group.name);
    }
  }
  for (Planted& planted : out) {
    const Scenario correct = without_mutant(scenario, planted.mutant);
    planted.steps =
        planted_steps(spec, prepare_run(correct, builtin_registry(), seed).spec, seed, until);
  }
  return out;
}

}  // namespace ordain::cli
