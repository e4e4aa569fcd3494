#include "sim/scenario/swarm/story_swarm.h"

#include "sim/base/quirks/stories.h"
#include "sim/fault/fault_table.h"
#include "sim/scenario/faults/common_tolerance.h"
#include "sim/story/story.h"

namespace ordain {
namespace {

constexpr const char* kDefaultLimits = "default_limits";

// These say whether a fault's fields stay within the tolerance.
bool tolerates_fields(const Tolerance&, const auto&) { return false; }

bool tolerates_fields(const Tolerance& kinds, const faults::Clock& clock) {
  return clock.change == ClockChange::jump ? kinds.clock_skew : kinds.clock_drift;
}

bool tolerates_fields(const Tolerance& kinds, const faults::Link& link) {
  const auto allows = [&](bool is_tolerated, std::string_view key) {
    return is_tolerated || (link.settings & setting_bit<LinkConfig>(key)) == 0;
  };
  return allows(kinds.loss, "loss") && allows(kinds.loss, "bursts") &&
         allows(kinds.duplication, "duplicate") && allows(kinds.corruption, "corrupt") &&
         allows(kinds.long_delays, "delay") && allows(kinds.reordering, "fifo");
}

// No protocol declares that it tolerates a lying disk.
bool tolerates_fields(const Tolerance& kinds, const faults::Disk& disk) {
  const auto allows = [&](bool is_tolerated, std::string_view key) {
    return is_tolerated || (disk.settings & setting_bit<DiskConfig>(key)) == 0;
  };
  return allows(kinds.torn_writes, "torn") && allows(kinds.bit_rot, "bit_rot") &&
         allows(kinds.slow_nodes, "stall") && allows(kinds.slow_nodes, "latency") &&
         allows(false, "lying");
}

bool tolerates_fault(const Tolerance& kinds, const Action& fault) {
  if (const auto* crash = fault.as<faults::Crash>(); crash != nullptr && crash->damage)
    return false;
  switch (row_of(fault).tolerance) {
    case ToleratedWith::always:
      return true;
    case ToleratedWith::by_fields:
      return visit_fault(fault,
                         [&](const auto& fields) { return tolerates_fields(kinds, fields); });
    case ToleratedWith::loss:
      return kinds.loss;
    case ToleratedWith::duplication:
      return kinds.duplication;
    case ToleratedWith::long_delays:
      return kinds.long_delays;
    case ToleratedWith::partitions:
      return kinds.partitions;
    case ToleratedWith::pauses:
      return kinds.pauses;
    case ToleratedWith::crashes:
      return kinds.crashes;
    case ToleratedWith::slow_nodes:
      return kinds.slow_nodes;
    case ToleratedWith::never:
      break;
  }
  return false;
}

bool tolerates_entry(const Tolerance& kinds, const StoryEntry& entry) {
  if (entry.fault.example) return tolerates_fault(kinds, entry.fault.example->action);
  if (!entry.intervention.example) return true;
  const Intervention::Kind kind = entry.intervention.example->kind;
  if (kind == Intervention::Kind::fire) return kinds.clock_drift;
  if (kind == Intervention::Kind::hold) return kinds.long_delays;
  return kind != Intervention::Kind::drop || kinds.loss;
}

bool samples_nothing(const Scenario& sample) {
  if (!sample.drawn.empty()) return false;
  Choices choices(sample.seed);
  choices.set_overrides(std::make_shared<const Overrides>(sample.overrides));
  NetworkConfig network;
  DiskConfig disk;
  ClockConfig clocks;
  std::vector<FaultRule> rules;
  return draw_swarm(sample.swarm, choices, network, disk, clocks, rules).on.empty();
}

}  // namespace

bool can_be_workload(const Scenario& scenario) {
  return scenario.story && scenario.story->is_exact && scenario.story->first_added != 0U &&
         !scenario.rules().has(quirk::expectations_judge_swarms);
}

void make_workload(Scenario& scenario, const Registry& registry) {
  if (!can_be_workload(scenario)) return;
  default_swarm::CommonTolerance common;
  common.restrict_to(scenario, registry);
  auto story = std::make_shared<StorySpec>(*scenario.story);
  story->is_workload = true;
  story->is_tolerated = [kinds = common.kinds](const StoryEntry& entry) {
    return tolerates_entry(kinds, entry);
  };
  scenario.story = std::move(story);
}

void decide_disturbance(Scenario& sample, const Scenario& scenario, const Registry& registry) {
  if (!can_be_workload(sample) || sample.story->is_workload || sample.swarm.empty()) return;
  if (const uint64_t seed = sample.seed; is_undisturbed_seed(seed) || samples_nothing(sample)) {
    Value tree = scenario.tree;
    tree.erase("swarm");
    try {
      sample = read_scenario(std::move(tree), scenario.source, registry);
      sample.seed = seed;
      sample.leaves_out_swarm = true;
      return;
    } catch (const InputError&) {  // an override or a mutant needs a sampled setting
    }
  }
  sample.tree.set("disturbed", Value::boolean(true));
  make_workload(sample, registry);
}

void disturb_every_seed(Scenario& scenario, const Registry& registry) {
  if (scenario.requested.rows.empty() || !can_be_workload(scenario)) return;
  scenario.tree.set("disturbed", Value::boolean(true));
  make_workload(scenario, registry);
}

void confine_default_limits(Value& expanded, const Value& written) {
  Value limits = Value::object();
  for (const char* pointer : {"/max_down", "/disk/budget", "/duration", "/liveness"}) {
    const Value* added = expanded.at_pointer(pointer);
    if (added == nullptr || written.at_pointer(pointer) != nullptr) continue;
    limits.set(pointer, *added);
    const std::vector<std::string> steps = pointer_steps(pointer);
    (steps.size() == 1 ? expanded : *expanded.find(steps.front())).erase(steps.back());
  }
  if (limits.keys.empty()) return;
  Value& swarm = *expanded.find("swarm");
  Value* ranges = swarm.find("config");
  if (ranges == nullptr) ranges = &swarm.set("config", Value::object());
  if (!ranges->is(Value::Kind::object) || ranges->find(kDefaultLimits) != nullptr) return;
  ranges->keys.insert(ranges->keys.begin(), Key{kDefaultLimits, swarm.place});  // later ones win
  ranges->items.insert(
      ranges->items.begin(),
      Value::object().with("any", Value::array({limits})).with("chance", Value::string("100%")));
}

}  // namespace ordain
