// From a failing scenario to the setting in which its steps are replayed, and back to a scenario.
#pragma once

#include <set>
#include <string>

#include "sim/explore/steps/recording.h"
#include "sim/explore/steps/replayer.h"
#include "sim/scenario/scenario.h"

namespace ordain::stepwise {

// Returns the scenario's fault rules, with those of its swarm and its story.
std::vector<FaultRule> every_rule_of(const Scenario& scenario);

// Whether a protocol of the scenario assumes synchrony, or tolerates no long delays or no pauses.
bool depends_on_timing(const Scenario& scenario, const Registry& registry);

// Returns the limits for such a scenario, and nothing for any other.
std::optional<Synchrony> synchrony_of(const Scenario& failing, const Recording& recording,
                                      const Registry& registry);

// Returns the selected properties that measure time or demand progress under faults.
std::set<std::string> timed_properties(const Scenario& scenario, const Registry& registry);

// Whether a rule crashes nodes again and again without waiting for a fact. A crash that does wait
// for one is then only aimed, and not restricted.
bool has_free_crashes(const Scenario& scenario);

// Returns for each link of `failing` whether `original`, or the recorded run, loses or reorders.
// With synchrony, no link loses.
std::vector<LinkRules> link_rules(const Scenario& original, const Scenario& failing,
                                  const Recording& recording, const Registry& registry);

// Returns for each node of `failing` whether its timers always fire on time: no rule of
// `original` can pause or slow it, and no rule or override of `failing` does. `spec` is that of
// `failing`.
std::vector<bool> punctual_nodes(const Scenario& original, const Scenario& failing,
                                 const RunSpec& spec);

// Returns the scenario without faults, overrides and timed properties, with instant disks and the
// recorded clocks. Its links have their shortest delay, unless it `heals`: progress may need
// jitter.
Scenario quiet_scenario(const Scenario& failing, const Recording& recording, bool heals,
                        const Registry& registry);

// `spec` is that of `quiet`.
Value timed_scenario(const Scenario& quiet, const Timetable& timetable, const RunSpec& spec);

std::vector<NodeId> byzantine_servers(const Scenario& quiet);
// Replaces the faults of a quiet scenario. These servers then deviate only where a step says so.
void set_byzantine_servers(Value& tree, const std::vector<NodeId>& servers, const Scenario& names);

}  // namespace ordain::stepwise
