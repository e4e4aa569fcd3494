#include "sim/world/fault_targets.h"

#include <algorithm>

#include "sim/base/quirks/simulator.h"
#include "sim/fault/fault_table.h"
#include "sim/world/byzantine_faults.h"
#include "sim/world/driver_node.h"
#include "sim/world/world.h"

namespace ordain {
namespace {

uint16_t struck_group(const World& world, const Target& target, StrikeId id, NodeId reporter) {
  constexpr uint64_t kDrawn = 4'000;  // above those of the sets of nodes (targets.h)
  if (world.groups().size() == 1) return 0;
  if (target.group != kAnyGroup) return target.group;
  if (reporter.valid()) return world.group(reporter);
  const int64_t last =
      world.groups().size() - (world.groups()[world.groups().size() - 1].parties > 0 ? 2 : 1);
  return static_cast<uint16_t>(
      choose_between(FaultAspect::target, 0, last, id, world.choices(), kDrawn));
}

// A written fault may also prepare a node that is down, or prolong a freeze. A sample should not.
bool is_worth_sampling(const Action& fault, const NodeCondition& node) {
  const auto* clock = fault.as<faults::Clock>();
  if (clock != nullptr && clock->change == ClockChange::freeze && node.has_frozen_clock)
    return false;
  return unmet_need(fault, node).empty() && (node.is_up || row_of(fault).needs.down);
}

// Samples again only if the first sample is useless, so that all other seeds keep their runs.
void replace_unaffected(const World& world, const Action& action, StrikeId id, NodeId reporter,
                        Action& sampled) {
  if (action.target() == nullptr || row_of(action).scope == FaultScope::programs) return;
  const auto* partition = action.as<faults::Partition>();
  if (partition != nullptr && partition->shape != PartitionShape::one_way) return;
  const bool has_two_ends = action.other() != nullptr;
  const auto is_sampled = [&](const Target& target) {
    return target.kind == TargetKind::any || target.kind == TargetKind::follower ||
           target.kind == TargetKind::any_client ||
           (has_two_ends && target.kind == TargetKind::minority);
  };
  const bool changes_other = has_two_ends && is_sampled(*action.other());
  const Target& target = changes_other ? *action.other() : *action.target();
  if (!is_sampled(target)) return;
  const std::vector<NodeId>& first = sampled.target()->nodes;
  const auto is_affected = [&](NodeId node) {
    return is_worth_sampling(action, world.condition(node));
  };
  const bool is_useless = has_two_ends ? !first.empty() && first == sampled.other()->nodes &&
                                             first == world.groups().whole_hosts({first[0]})
                                       : std::none_of(first.begin(), first.end(), is_affected);
  if (!is_useless) return;
  (changes_other ? sampled.other() : sampled.target())->nodes = resample_target(
      target, view_for_target(world, target, id, reporter), id, world.choices(), [&](NodeId node) {
        return is_affected(node) && node != driver_node(world.groups()) &&
               std::count(first.begin(), first.end(), node) == 0;
      });
}

}  // namespace

const ClusterView& view_for_target(const World& world, const Target& target, StrikeId id,
                                   NodeId reporter) {
  const bool anywhere = target.kind == TargetKind::crashed || target.kind == TargetKind::paused ||
                        target.kind == TargetKind::all || target.kind == TargetKind::any_client ||
                        (!target.within.empty() &&
                         (target.kind == TargetKind::any || target.kind == TargetKind::writing));
  const uint16_t group =
      anywhere && target.group == kAnyGroup ? kAnyGroup : struck_group(world, target, id, reporter);
  return world.view(group, reporter);
}

std::vector<NodeId> nodes_of_target(const World& world, const Target& target, StrikeId id,
                                    NodeId reporter, uint64_t set) {
  return world.groups().whole_hosts(resolve_target(
      target, view_for_target(world, target, id, reporter), id, world.choices(), set));
}

bool reaches_a_link(const World& world, const Action& drawn) {
  const auto* partition = drawn.as<faults::Partition>();
  if (partition == nullptr) {
    return world.rules().has(quirk::empty_link_faults_count) || drawn.other() == nullptr ||
           !drawn.other()->nodes.empty();
  }
  const std::vector<Cut> cuts = partition_cuts(*partition, world.view(kAnyGroup), 0);
  return std::any_of(cuts.begin(), cuts.end(),
                     [](const Cut& cut) { return !cut.from.empty() && !cut.to.empty(); });
}

Action with_sampled_targets(const World& world, const Action& action, StrikeId id,
                            NodeId reporter) {
  if (action.as<faults::Byzantine>())
    return ByzantineFaults::drawn(world, *action.as<faults::Byzantine>(), id, reporter);
  Action out = action;
  if (Target* target = out.target())
    *target = {TargetKind::nodes, nodes_of_target(world, *target, id, reporter)};
  const bool hits_nodes = row_of(out).scope != FaultScope::links;
  if (out.target() && hits_nodes) std::erase(out.target()->nodes, driver_node(world.groups()));
  if (out.as<faults::Maintenance>() && !out.lasts() && out.target()->nodes.empty() &&
      action.target()->kind == TargetKind::any) {
    // An upgrade or a task must not be lost while all of its servers are down.
    out.target()->nodes =
        choose_some(action.target()->within, 1, FaultAspect::target, id, world.choices());
  }
  if (Target* other = out.other()) {
    *other = {TargetKind::nodes, nodes_of_target(world, *other, id, reporter, kOtherSet)};
  }
  if (!world.rules().has(quirk::ineffective_targets))
    replace_unaffected(world, action, id, reporter, out);
  const auto* partition = out.as<faults::Partition>();
  if (partition == nullptr) return out;
  const uint16_t group = struck_group(world, *action.target(), id, reporter);
  return drawn_partition(*partition, world.view(group), id, world.choices());
}

}  // namespace ordain
