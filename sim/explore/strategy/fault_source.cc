#include "sim/explore/strategy/fault_source.h"

#include <algorithm>

#include "sim/base/quirks/scenarios.h"
#include "sim/base/quirks/simulator.h"
#include "sim/fault/fault_table.h"
#include "sim/scenario/swarm/time_scales.h"

namespace ordain {
namespace {

// A link or disk rule without an end may restore what another rule has changed.
bool injects_a_fault(const FaultRule& rule) {
  if (const auto* clock = rule.action.as<faults::Clock>()) {
    if (clock->change == ClockChange::jump) return true;
  }
  return rule.for_high.ns > 0 || row_of(rule.action).crashes_node() ||
         rule.action.as<faults::Partition>() != nullptr;
}

bool only_delays_or_drops(const Action& action) {
  const FaultHarm harm = row_of(action).harm;
  return harm == FaultHarm::messages || harm == FaultHarm::speed;
}

FaultSpacing spacing_of(const FaultRule& rule, bool of_swarm, bool synchronous) {
  const Trigger& trigger = rule.trigger;
  FaultSpacing out{trigger.at, trigger.every_low, trigger.every_high, trigger.times};
  if (of_swarm) {  // its intervals are within half of a period; the shortest period allows most
    out.shortest = trigger.every_low / 2;
    out.longest = trigger.every_low + trigger.every_low / 2;
  }
  out.shortest = std::max(out.shortest + trigger.after_low, Duration{1});
  out.longest = std::max(out.longest + trigger.after_high, out.shortest);
  if (synchronous || trigger.times != 0 || !only_delays_or_drops(rule.action)) return out;
  out.longest = {};
  if (rule.for_high > out.shortest) out.shortest = {};
  return out;
}

bool is_random_partition(const Action& action) {
  const auto* partition = action.as<faults::Partition>();
  return partition != nullptr && partition->shape == PartitionShape::random;
}

// Returns the end of the action that is one random server, or null.
const Target* random_end(const Action& action) {
  for (const Target* end : {action.target(), action.other()}) {
    if (end != nullptr && end->kind == TargetKind::any) return end;
  }
  return nullptr;
}

}  // namespace

bool FaultSpacing::allows(const std::vector<Time>& firings) const {
  Time previous = from;
  int64_t intervals = 0;
  for (const Time firing : firings) {
    const int64_t gap = (firing - previous).ns;
    const int64_t fewest = longest.ns == 0 ? 1 : std::max<int64_t>(1, (gap - 1) / longest.ns + 1);
    if (fewest * shortest.ns > gap) return false;
    intervals += fewest;
    previous = firing;
  }
  return times == 0 || intervals <= int64_t{times};
}

bool overrides_fix_faults(const Scenario& scenario) {
  return std::any_of(scenario.overrides.begin(), scenario.overrides.end(), [&](const auto& choice) {
    return choice.first.stream == Stream::fault ||
           scenario.rules().has(quirk::overrides_limit_sampling);
  });
}

std::vector<FaultSource> fault_sources(const Scenario& scenario, const Registry& registry) {
  std::vector<FaultSource> out;
  if (overrides_fix_faults(scenario) || scenario.rules().has(quirk::no_aimed_faults)) {
    return out;
  }
  const bool synchronous = default_swarm::assumes_synchrony(scenario, registry);
  const auto add = [&](const std::vector<FaultRule>& rules, bool of_swarm) {
    for (uint32_t place = 0; place < rules.size(); ++place) {
      const FaultRule& rule = rules[place];
      if (rule.trigger.kind != TriggerKind::every || !injects_a_fault(rule)) continue;
      const FaultSpacing spacing = spacing_of(rule, of_swarm, synchronous);
      const Duration first = of_swarm ? rule.trigger.every_low / 2 : rule.trigger.every_low;
      if (spacing.from.ns + first.ns > scenario.duration.ns) continue;  // it never fires
      out.push_back({&rule, of_swarm, place, spacing});
    }
  };
  add(scenario.faults, false);
  if (!scenario.swarm.chance.zero()) add(scenario.swarm.rules, true);
  return out;
}

std::vector<FaultSource> unspaced_sources(const Scenario& scenario, Time from) {
  constexpr uint32_t kRepetitions = 2;
  std::vector<FaultSource> out;
  for (uint32_t place = 0; place < scenario.faults.size(); ++place) {
    const FaultRule& rule = scenario.faults[place];
    const Action& action = rule.action;
    const FaultRow& row = row_of(action);
    const bool may_overlap = row.scope == FaultScope::nodes ? row.stops_node()
                                                            : row.scope == FaultScope::machines ||
                                                                  row.scope == FaultScope::cluster;
    if (!may_overlap || row.is_repair() || !injects_a_fault(rule)) continue;
    const TargetKind target = action.target()->kind;  // a repro names its nodes
    if (target == TargetKind::reporter || target == TargetKind::nodes) continue;
    out.push_back({&rule, false, place, {from, {}, {}, kRepetitions}});
  }
  return out;
}

std::optional<Action> aimed_at_reporter(const Action& action, uint64_t variant) {
  const Target reporter{TargetKind::reporter, {}};
  if (is_random_partition(action)) {  // two of its shapes single out one server
    if (variant % 4 != 0) return faults::Partition{reporter, {}, PartitionShape::isolate};
    return faults::Partition{reporter, {}, PartitionShape::one_way};
  }
  const Target* end = random_end(action);
  if (end == nullptr) return std::nullopt;
  Action out = action;
  *(end == action.target() ? out.target() : out.other()) = reporter;
  return out;
}

bool may_choose(const Action& action, NodeId node, const Groups& nodes) {
  const uint16_t group = nodes.of(node);
  if (node.value - nodes[group].first >= nodes[group].own_servers()) return false;
  const Target* end = is_random_partition(action) ? action.target() : random_end(action);
  if (action.target() != nullptr && action.target()->kind == TargetKind::writing)
    end = action.target();
  if (end == nullptr || (end->group != kAnyGroup && end->group != group)) return false;
  return end->within.empty() ||
         std::find(end->within.begin(), end->within.end(), node) != end->within.end();
}

}  // namespace ordain
