#include "sim/run/make_world.h"

#include <algorithm>

#include "sim/base/quirks/program_host.h"
#include "sim/fault/sampled_rules.h"
#include "sim/story/story.h"
#include "sim/world/driver_node.h"

namespace ordain {

World make_run_world(const RunSpec& spec, uint64_t seed, Strategy* strategy, SwarmDraw& swarm) {
  Cast cast = make_cast(spec);
  WorldSpec world{std::move(cast.groups), spec.network,  spec.disk,
                  spec.machines,          spec.clocks,   spec.faults,
                  spec.overrides,         spec.max_down, spec.rules()};
  for (const GroupSpec& group : spec.groups) world.leader_facts.push_back(group.leader);
  for (size_t i = 0; i < spec.groups.size(); ++i) {
    if (!spec.groups[i].runs_programs() || spec.rules().has(quirk::no_program_machine)) continue;
    world.program_groups.resize(i);
    world.program_groups.push_back(true);
  }
  if (!spec.swarm.empty()) {
    Choices choices(seed);
    choices.set_overrides(spec.overrides);
    choices.set_strategy(strategy);
    swarm = draw_swarm(spec.swarm, choices, world.network, world.disk, world.clocks, world.faults);
  }
  if (!std::all_of(world.faults.begin(), world.faults.end(), is_in_every_run)) {
    Choices choices(seed);
    choices.set_overrides(spec.overrides);
    keep_sampled_rules(world.faults, choices);
  }
  // Faults that recur from the start could keep real servers from ever becoming ready.
  for (FaultRule& rule : world.faults) {
    const bool is_sampled = rule.id != kByPlace && rule.id >= kFirstSwarmRule;
    if (!spec.story || !spec.story->awaits_clients || !is_sampled ||
        rule.trigger.kind == TriggerKind::at)
      continue;
    rule.trigger.needs_arming = true;
    swarm.waiting_rules.push_back(rule.id);
  }
  world.story = spec.story;
  spare_driver_links(world.groups, world.network);
  return World(std::move(cast.tables), std::move(world), seed);
}

}  // namespace ordain
