// The fault rules of a scenario that a strategy may fire at moments of its own choice, and the
// limits that it must keep.
//
// Only a recurring (`every`) rule is a source, and only one that injects a fault: a rule that
// repairs something, or that waits for a time or a fact, runs as written. A scenario may rely on
// the spacing of a rule. For example, a crash of 1 s every 2 s never has two servers down. So:
//
//   crash, clock, disk   fire only at times at which the rule itself could have fired
//   other kinds          keep the rule's shortest interval, unless its faults can overlap anyway
//
// The first limit also holds for a rule with `times`, and if a protocol assumes synchrony.
#pragma once

#include <optional>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain {

// The times at which a rule may fire, if any of its firings may be left out.
struct FaultSpacing {
  Time from;
  Duration shortest;   // interval; 0: the rule may fire at any time and any number of times
  Duration longest;    // 0: no limit
  uint32_t times = 0;  // 0: no limit

  // Whether the rule may fire at all of these times, which are in increasing order.
  bool allows(const std::vector<Time>& firings) const;
};

// The number of a swarm's first rule among the kinds that draw_swarm() enables.
inline constexpr uint32_t kFirstRuleKind = 100;

struct FaultSource {
  const FaultRule* rule = nullptr;  // in the scenario
  bool of_swarm = false;
  uint32_t place = 0;  // in the scenario's or the swarm's list
  FaultSpacing spacing;

  // Whether aimed faults take the place of the rule's own, which they could otherwise crowd.
  bool is_limited() const { return spacing.shortest.ns > 0; }
  // The choice that enables a rule of the swarm.
  Site switch_site() const {
    return {Stream::fault, static_cast<uint8_t>(FaultAspect::swarm), kSwarmRule,
            kFirstRuleKind + place, 0};
  }
};

// Returns none for a scenario that fixes choices, because its rules describe one particular run.
std::vector<FaultSource> fault_sources(const Scenario& scenario, const Registry& registry);

// Returns the sources of a scenario that waives these limits (Additions::aim_from): each of its
// kills, crashes, partitions, pauses and clock faults may be repeated twice at any time after
// `from`.
std::vector<FaultSource> unspaced_sources(const Scenario& scenario, Time from);

// Returns the action with the reporter of a fact in place of a random server, if it has one.
// `variant` selects among the ways to do that.
std::optional<Action> aimed_at_reporter(const Action& action, uint64_t variant);

// Whether the action could have chosen this node as its random server.
bool may_choose(const Action& action, NodeId node, const Groups& nodes);

// Returns whether an override names a fault's choice. Aims would replace the rule that it refers
// to.
bool overrides_fix_faults(const Scenario& scenario);

}  // namespace ordain
