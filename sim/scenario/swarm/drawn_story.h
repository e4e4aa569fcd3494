// "swarm": {"actions": [EXAMPLE, ...]} makes each seed a short story of these actions, with other
// keys, values and servers. Each entry expects any response. The story takes the place of the
// examples in the run's tree, so its repro is an ordinary story.
#pragma once

#include <optional>

#include "sim/scenario/reading.h"
#include "sim/scenario/scenario.h"

namespace ordain {

bool draws_story(const Value& tree);

// Returns the scenario with the seed's story, or nothing unless it draws one. The story is only a
// workload (story_swarm.h) if the swarm has faults, or the protocol lacks `strict_campaigns`.
std::optional<Scenario> draw_story(const Scenario& scenario, const Registry& registry,
                                   uint64_t seed);

// Checks the swarm's examples, and that no entry awaits a response that is not due by design.
// Requires a scenario whose other parts are sound.
void check_drawn_actions(const Scenario& scenario, const Registry& registry, Reading& reading);

// Returns `cluster`, which has only the keys "name", "protocol" and "nodes", with a swarm of the
// protocol's own examples. Returns nothing if it accepts none of them.
std::optional<Value> swarm_of_actions(Value cluster, const Protocol& protocol,
                                      const Registry& registry);

}  // namespace ordain
