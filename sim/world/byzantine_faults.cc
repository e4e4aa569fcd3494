#include "sim/world/byzantine_faults.h"

#include <algorithm>

#include "sim/base/quirks/simulator.h"
#include "sim/base/strings.h"
#include "sim/core/deviation.h"
#include "sim/world/byzantine_nodes.h"
#include "sim/world/fault_targets.h"
#include "sim/world/world_observer.h"

namespace ordain {
namespace {

// Returns how many more servers the fault asks for.
uint32_t servers_to_corrupt(const faults::Byzantine& fault, uint32_t tolerated, uint32_t faulty,
                            StrikeId id, const Choices& choices) {
  using Amount = faults::Byzantine::Amount;
  if (fault.amount == Amount::count) return fault.count;
  uint32_t total = tolerated + (fault.amount == Amount::one_too_many ? 1 : 0);
  if (fault.amount == Amount::up_to_tolerated && total > 1) {  // most flaws need all of them
    const int64_t sampled = choose_between(FaultAspect::amount, 1, int64_t{2} * total, id, choices);
    total = std::min(total, static_cast<uint32_t>(sampled));
  }
  return total - std::min(total, faulty);
}

// Favours the first server, which is often the sender or the first leader.
std::vector<NodeId> choose_traitors(std::vector<NodeId> servers, size_t wanted, StrikeId id,
                                    const Choices& choices) {
  if (wanted >= servers.size()) return servers;
  const NodeId first = servers.front();
  servers = choose_some(std::move(servers), wanted, FaultAspect::target, id, choices);
  if (wanted > 0 && choose_between(FaultAspect::shape, 0, 2, id, choices) == 0) servers[0] = first;
  return servers;
}

ByzantineNodes::Deadlines armed_deadlines(const NodeTimers& timers, const Clock& clock, Time now) {
  const LocalTime monotonic{clock.read(now).ns - clock.steps(now).ns};
  ByzantineNodes::Deadlines out;
  for (const TimerSlot& timer : timers.slots()) {
    if (!timer.armed()) continue;
    const Duration rest = std::clamp(timer.deadline - now, Duration{}, kForever);
    out[{timer.name, timer.key}] = monotonic + Clock().rescaled(rest, clock.drift_ppm());
  }
  return out;
}

}  // namespace

bool ByzantineFaults::precedes_start(const FaultRule& rule) {
  const Trigger& trigger = rule.trigger;
  if (rule.action.as<faults::Byzantine>() == nullptr || is_observed_rule(rule.id)) return false;
  return trigger.kind == TriggerKind::at && trigger.at == Time{} && trigger.after_high.ns == 0 &&
         is_listed(rule.action.target()->kind, std::array{TargetKind::nodes, TargetKind::any});
}

uint32_t ByzantineFaults::count(const World& world, uint16_t group) {
  const Group& members = world.groups()[group];
  uint32_t out = 0;
  for (uint32_t i = 0; i < members.own_servers(); ++i)
    out += world.is_faulty(NodeId(members.first + i)) ? 1 : 0;
  return out;
}

bool ByzantineFaults::exceeds_tolerance(const World& world, const std::vector<NodeId>& servers) {
  std::map<uint16_t, uint32_t> added;
  for (const NodeId server : servers) added[world.group(server)] += world.is_faulty(server) ? 0 : 1;
  return std::any_of(added.begin(), added.end(), [&](const auto& entry) {
    const auto& [group, more] = entry;
    return count(world, group) + more > world.groups()[group].tolerated_byzantine;
  });
}

bool ByzantineFaults::obeys_max_down(const World& world, const std::vector<NodeId>& servers) {
  if (servers.empty() || exceeds_tolerance(world, servers)) return false;
  const std::vector<NodeId> peers = world.view(world.group(servers.front())).servers;
  return std::any_of(peers.begin(), peers.end(), [&](NodeId peer) {
    return world.is_unavailable(peer) && !world.is_faulty(peer);
  });
}

faults::Byzantine ByzantineFaults::drawn(const World& world, faults::Byzantine fault, StrikeId id,
                                         NodeId reporter) {
  using Behaviour = faults::Byzantine::Behaviour;
  const Target& target = fault.target;
  const ClusterView view = view_for_target(world, target, id, reporter);
  std::vector<NodeId> servers = view.servers;
  if (target.kind == TargetKind::any) {
    std::erase_if(servers, [&](NodeId node) {
      return world.is_faulty(node) || (!target.within.empty() && !is_listed(node, target.within));
    });
    const uint16_t group = servers.empty() ? 0 : world.group(servers.front());
    const size_t wanted = servers_to_corrupt(fault, world.groups()[group].tolerated_byzantine,
                                             count(world, group), id, world.choices());
    servers = choose_traitors(std::move(servers), wanted, id, world.choices());
  } else {
    servers = resolve_target(target, view, id, world.choices());
    std::erase_if(servers, [&](NodeId node) { return !world.groups().is_server(node); });
  }
  if (!fault.behaviours && !is_observed_rule(id.rule) && fault.twins.empty())
    fault.behaviours = {Behaviour::equivocate, Behaviour::omit, Behaviour::lie, Behaviour::replay};
  return {.target = {TargetKind::nodes, std::move(servers)},
          .behaviours = std::move(fault.behaviours),
          .twins = std::move(fault.twins)};
}

void World::make_byzantine(uint32_t index, const faults::Byzantine& fault) {
  StruckFault& struck = active_[index];
  Trace& trace = env_.trace;
  for (const NodeId node : struck.nodes) {
    const bool was_faulty = is_faulty(node);
    if (was_faulty && !fault.behaviours && fault.twins.empty()) continue;
    ByzantineNodes::Deadlines armed;
    if (!was_faulty && !env_.rules.has(quirk::twins_lack_earlier_timers)) {
      const Clock clock = clocks_.find(node) != nullptr ? *clocks_.find(node) : Clock();
      armed = armed_deadlines(timers(node), clock, now());
    }
    population_.make_faulty(node).corrupt(slot(node), node, fault, std::move(armed));
    struck.changed = true;
    if (was_faulty) continue;
    ++struck.affected_nodes;
    const uint16_t own = group(node);
    const uint64_t event = trace.count();
    observations_.lifecycle.push_back({node, is_up(node), now(), event, 0, true});
    trace.message(now(), EventKind::byzantine, static_cast<uint8_t>(DeviationKind::begins), own,
                  node, kNoNode, ByzantineFaults::count(*this, own),
                  groups()[own].tolerated_byzantine, Payload::make(Deviation{}));
    const auto note = std::make_shared<FaultNote>();
    note->strike = struck.id.packed();
    note->name = struck.name;
    note->sides = fault.twins;
    trace.annotate(event, note);
  }
}

}  // namespace ordain
