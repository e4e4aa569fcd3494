// Injects a story's fault as it is written, to all its targets, or says why it cannot.
#include <algorithm>
#include <map>

#include "sim/base/strings.h"
#include "sim/fault/fault_table.h"
#include "sim/story/story_director.h"
#include "sim/world/byzantine_faults.h"
#include "sim/world/fault_targets.h"
#include "sim/world/lies.h"

namespace ordain {
namespace {

constexpr const char* kNoStoryTarget = "its target matched no node";
constexpr const char* kBeyondMaxDown = R"("max_down" allows no further server to stop)";

bool isolates(const Action& fault) {
  const auto* partition = fault.as<faults::Partition>();
  return partition != nullptr && partition->shape == PartitionShape::isolate;
}

bool destroys_data(const Action& fault) {
  if (const auto* crash = fault.as<faults::Crash>()) return crash->damage.has_value();
  const auto* disk = fault.as<faults::Disk>();
  if (disk == nullptr) return fault.as<faults::Wipe>() != nullptr;
  return (disk->settings & (setting_bit<DiskConfig>("torn") | setting_bit<DiskConfig>("lying") |
                            setting_bit<DiskConfig>("bit_rot"))) != 0;
}

// Returns the servers at the first end that a fault on links names.
std::vector<NodeId> named_end(const Action& written, const Action& injected) {
  if (written.target()->kind != TargetKind::all) return injected.target()->nodes;
  if (written.other()->kind != TargetKind::all) return injected.other()->nodes;
  return {};
}

}  // namespace

StoryDirector::Obstacle StoryDirector::begin_fault(Firing& firing) {
  const LatePart<FaultRule>& late = story_.entries[firing.index()].fault;
  BoundPart<FaultRule>& bound = progress_.entries[firing.index()].fault;
  if (Obstacle lack = bind(late, bound, firing, &late.example->action); !bound.part) {
    if (story_.is_exact || !late.example->action.as<faults::Restart>()) return lack;
    for (const uint32_t armed : story_.entries[firing.index()].arms)
      world_.arm_rule(armed);  // as inject() does
    return lack;
  }
  FaultRule rule = *bound.part;
  Action& fault = rule.action;
  for (const Target* end : {fault.target(), fault.other()}) {
    if (end != nullptr && awaits_first_leader(end->kind)) return {"no leader was elected"};
  }
  if (!story_.is_exact || fault.target() == nullptr || row_of(fault).scope == FaultScope::programs)
    return inject(rule, firing);
  Obstacle obstacle = fault.other() == nullptr || isolates(fault) ? choose_targets(fault, firing)
                                                                  : check_ends(fault, firing);
  if (fault.as<faults::Byzantine>() && story_.is_workload) {
    if (!obstacle.text.empty()) return obstacle;
    const std::vector<NodeId>& servers = fault.target()->nodes;
    if (ByzantineFaults::exceeds_tolerance(world_, servers))
      return {"the protocol does not declare that it tolerates so many Byzantine servers", true};
    const std::vector<NodeId> hosts = world_.groups().whole_hosts(servers);
    if (world_.within_max_down(hosts, firing.id).size() < hosts.size()) return {kBeyondMaxDown};
  }
  if (obstacle.text.empty()) return inject(rule, firing);
  if (!obstacle.is_final || !story_.is_workload) return obstacle;
  progress_.note(firing.index(), StoryNote::Kind::missed, " acted only in part: " + obstacle.text);
  return {inject(rule, firing).text, true};
}

// Names the nodes of the fault's target.
StoryDirector::Obstacle StoryDirector::choose_targets(Action& fault, const Firing& firing) {
  const Target written = *fault.target();
  const Selects how = selection_of(written.kind);
  std::vector<NodeId> nodes = world_.drawn(fault, firing.id, firing.reporter).target()->nodes;
  const auto is_good = [&](NodeId node) { return is_good_choice(fault, node); };
  if (how == Selects::sample && !std::all_of(nodes.begin(), nodes.end(), is_good)) {
    nodes = world_.groups().whole_hosts(choose(written, firing, 0, is_good));
    if (nodes.empty()) return {"too few servers were left that it could affect"};
  }
  if (const auto* asked = fault.as<faults::Byzantine>();
      nodes.empty() && asked != nullptr && asked->amount != faults::Byzantine::Amount::count)
    return {kToleranceUsedUp, true};
  // A crash point decides who the reporter is.
  if (nodes.empty()) return {written.kind == TargetKind::reporter ? "" : kNoStoryTarget};
  std::vector<NodeId> affected;
  for (const NodeId node : nodes) {
    const std::string reason = why_unaffected(fault, node);
    if (reason.empty()) affected.push_back(node);
    if (!reason.empty() && is_listed(node, written.nodes)) return {reason, true};
  }
  if (affected.empty()) {
    const std::string reason = why_unaffected(fault, nodes.front());
    return {nodes.size() > 1 ? "it could affect no server: " + reason : reason, true};
  }
  if (row_of(fault).takes_node_down() &&
      world_.within_max_down(nodes, firing.id).size() < nodes.size())
    return {kBeyondMaxDown};
  if (destroys_data(fault) && !story_.has_disk_budget && !story_.is_workload) {
    for (const NodeId node : affected) world_.exempt_from_disk_budget(node);
  }
  *fault.target() = {TargetKind::nodes, std::move(nodes)};
  note_servers(firing.index(), std::move(affected));
  return {};
}

// Refuses a node at one end of a link whose only counterpart at the other end is itself.
StoryDirector::Obstacle StoryDirector::check_ends(const Action& fault, const Firing& firing) const {
  const auto definite = [&](const Target& end) {
    if (selection_of(end.kind) != Selects::definite) return std::vector<NodeId>{};
    return nodes_of_target(world_, end, firing.id, firing.reporter);
  };
  std::vector<NodeId> few = definite(*fault.target()), many = definite(*fault.other());
  if (const MessageFault* selects = message_fault(fault); selects != nullptr && selects->lie) {
    for (const NodeId sender : few) {
      if (!world_.is_faulty(sender)) return {why_honest(world_.groups(), sender), true};
    }
  }
  if (few.size() > many.size()) std::swap(few, many);
  if (few.size() != 1 || !is_listed(few.front(), many)) return {};
  const Groups& groups = world_.groups();
  const auto is_meant = [&](const Region& region) { return region.nodes == many; };
  const bool names_a_set =
      std::any_of(groups.regions().begin(), groups.regions().end(), is_meant) ||
      groups.find_kind(groups.kind_of(few.front())) == many ||
      (groups.size() > 1 && many == world_.view(world_.group(few.front())).servers);
  if (names_a_set && many.size() > 1) return {};
  return {"the messages of " + groups.name(few.front()) + " to itself do not use the network",
          true};
}

StoryDirector::Obstacle StoryDirector::inject(const FaultRule& rule, Firing& firing) {
  const uint32_t index = firing.index();
  const StoryEntry& entry = story_.entries[index];
  const Action& fault = rule.action;
  // A restart reports its facts at once, so the patterns must count from before it.
  const bool restarts = fault.as<faults::Restart>() != nullptr;
  if (restarts) {
    for (const uint32_t armed : entry.arms) world_.arm_rule(armed);
    awaited().reach(index);
  }
  uint64_t& after_begin = progress_.entries[index].after_begin;
  if (restarts && story_.is_exact) after_begin = std::min(after_begin, world_.trace().count());
  const size_t before = world_.struck().size();
  if (!world_.inject(rule, firing.id, firing.reporter))
    return {world_.limited_rules().contains(firing.id.rule) ? kBeyondMaxDown : kNoStoryTarget};
  note_begin(firing);
  if (world_.struck().size() == before) return {};
  const StruckFault& struck = world_.struck().back();
  if (firing.id.strike < entry.repeats)
    progress_.settled_at = std::max(progress_.settled_at, struck.time + struck.lasts);
  if (fault.target() == nullptr) return {};
  if (!story_.is_exact || fault.as<faults::Maintenance>()) {
    note_servers(index, struck.action.target()->nodes);
    return {};
  }
  if (fault.other() != nullptr) note_servers(index, named_end(fault, struck.action));
  const std::string lack = firing.id.strike < entry.repeats ? why_partial(fault, struck) : "";
  if (!lack.empty()) progress_.note(index, StoryNote::Kind::missed, " acted only in part: " + lack);
  return {};
}

std::string StoryDirector::why_partial(const Action& fault, const StruckFault& struck) const {
  const auto* crash = fault.as<faults::Crash>();
  if (crash != nullptr && crash->unsent_to && crash->unsent_to->kind != TargetKind::any &&
      !struck.action.as<faults::Crash>()->unsent_to) {
    return R"(no message of its "unsent_to" was in flight; trigger it with "when": {"sent": TYPE})"
           ", and name a receiver of that message";
  }
  if (fault.as<faults::Wipe>() == nullptr) return "";
  for (const NodeId node : struck.nodes) {
    if (why_unaffected(fault, node).empty() && !world_.is_damaged(node))
      return "/disk/budget spared " + world_.groups().name(node);
  }
  return "";
}

std::string StoryDirector::why_unaffected(const Action& fault, NodeId node) const {
  const std::string_view need = unmet_need(fault, world_.condition(node));
  return need.empty() ? "" : world_.groups().name(node) + std::string(need);
}

// A role chooses no server that has the fault already.
bool StoryDirector::is_good_choice(const Action& fault, NodeId node) const {
  if (fault.as<faults::Slow>()) return !world_.condition(node).is_slow;
  if (!isolates(fault)) return why_unaffected(fault, node).empty();
  const Cuts& cuts = world_.network().cuts();
  const std::vector<NodeId> servers = world_.groups().servers();
  return std::any_of(servers.begin(), servers.end(), [&](NodeId peer) {
    return world_.groups().first_on_host(peer) != world_.groups().first_on_host(node) &&
           !(cuts.dropped(node, peer) && cuts.dropped(peer, node));
  });
}

}  // namespace ordain
