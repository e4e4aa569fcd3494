// The one way to inject a fault: its targets are sampled, it may wait for a call or a message, and
// it is then recorded and begun. world_faults.cc has what each kind does.
#include "sim/base/quirks/program_host.h"
#include "sim/base/quirks/runner.h"
#include "sim/fault/fault_table.h"
#include "sim/fault/maintenance.h"
#include "sim/world/byzantine_faults.h"
#include "sim/world/fault_targets.h"
#include "sim/world/parts/message_triggers.h"
#include "sim/world/world.h"
#include "sim/world/world_observer.h"

namespace ordain {
namespace {

// A liveness property may need some client, so a sampled death spares a group's last one.
bool kills_last_client(const World& world, const FaultRule& rule, const Action& sampled) {
  const auto* crash = rule.action.as<faults::Crash>();
  if (crash == nullptr || crash->target.kind != TargetKind::any_client || rule.for_high.ns > 0)
    return false;
  const std::vector<NodeId>& nodes = sampled.target()->nodes;
  return nodes.size() == 1 && world.can_die(nodes[0]) &&
         world.running_clients(world.group(nodes[0])) == 1;
}

}  // namespace

Action World::drawn(const Action& action, StrikeId id, NodeId reporter) const {
  return with_sampled_targets(*this, action, id, reporter);
}

bool World::inject(const FaultRule& rule, StrikeId id, NodeId reporter, bool obeys_max_down) {
  if (!faults_.has(id.rule)) {
    FaultRule added = rule;
    added.id = id.rule;
    added.trigger = {};
    add_rule(std::move(added));  // this may move `rule`, if it is one of the world's
    return inject(faults_.rule(id), id, reporter, obeys_max_down);
  }
  if (&rule != &faults_.rule(id)) faults_.set_fault(id.rule, rule);
  const Site skip{Stream::fault, static_cast<uint8_t>(FaultAspect::skip), id.rule, id.strike, 0};
  if (env_.choices.overridden(skip, 0) != 0) return true;
  if (!message_faults_ && involves_messages(rule)) watch_messages();
  Action fault = drawn(rule.action, id, reporter);
  if (kills_last_client(*this, rule, fault)) return false;
  if (const auto* stall = fault.as<faults::Stall>()) {
    request_stalls(id, *stall);
    return true;
  }
  if (awaits_single_message(fault)) {
    detail::unshared(message_faults_).await(id, fault, faults_.rule(id).name, now());
    return true;
  }
  if (const auto* crash = fault.as<faults::Crash>(); crash != nullptr && rule.crash_point) {
    const std::vector<NodeId>& targets = crash->target.nodes;
    if (targets.empty() && rule.action.target()->kind != TargetKind::reporter) return false;
    if (await_crash_point(rule, id, targets)) return true;
  }
  return inject_sampled(id, fault, nullptr, obeys_max_down);
}

// Returns false if the fault was sampled to be injected at once.
bool World::await_crash_point(const FaultRule& rule, StrikeId id,
                              const std::vector<NodeId>& targets) {
  constexpr int64_t kCutPlaces = 60'000;
  const bool is_kill = kind_of(rule.action) == FaultKind::kill;
  CrashPointPattern pattern = rule.crash_point.value();
  if (pattern.tearable && !pattern.kept_pages && is_kill &&
      !env_.rules.has(quirk::kills_cut_no_write)) {
    pattern.kept_pages =
        static_cast<uint32_t>(choose_between(FaultAspect::shape, 1, kCutPlaces, id, env_.choices));
  }
  const bool skips_shared_memory = !is_kill && !env_.rules.has(quirk::aims_at_shared_memory);
  if (!crash_points_.await(id, pattern, targets, env_.choices, skips_shared_memory)) return false;
  schedule_strike({id, now() + pattern.within, kNoNode, true});
  return true;
}

// The node makes no further call at this instant, so the strikes directly follow this one.
void World::reach_crash_point(NodeId node, const CrashPoint& point) {
  if (faults_.stopped() || !groups().is_server(node)) return;
  for (const StrikeId id : crash_points_.on_call(node, point, now())) {
    schedule_strike({id, now(), kNoNode, true});
  }
}

void World::end_wait(StrikeId id) {
  if (awaits_single_message(faults_.rule(id).action)) {
    for (auto& [from, effect] : detail::unshared(message_faults_).end_wait(links(), id))
      send_unusual(from, effect);
    return;
  }
  std::optional<CrashPoints::Wait> wait = crash_points_.take(id);
  if (!wait) return;
  const auto call = wait->reached ? std::make_shared<const ReachedCall>(*wait->reached) : nullptr;
  if (call && wait->targets.empty()) wait->targets = groups().whole_hosts({call->node});
  Action action = faults_.rule(id).action;
  *action.target() = {TargetKind::nodes, wait->targets};
  inject_sampled(id, action, call, true);
}

bool World::inject_sampled(StrikeId id, Action& fault, std::shared_ptr<const ReachedCall> call,
                           bool obeys_max_down) {
  const FaultRow& row = row_of(fault);
  std::vector<NodeId> nodes;
  if (row.scope != FaultScope::cluster) nodes = fault.target()->nodes;
  if (row.scope == FaultScope::machines)
    std::erase_if(nodes, [&](NodeId node) { return groups().first_on_host(node) != node; });
  const bool is_limited_liar = row.kind == FaultKind::byzantine && !is_observed_rule(id.rule) &&
                               ByzantineFaults::obeys_max_down(*this, nodes);
  if (obeys_max_down && (row.takes_node_down() || is_limited_liar))
    nodes = fault.target()->nodes = within_max_down(nodes, id);
  if (const auto* work = fault.as<faults::Maintenance>(); work != nullptr && nodes.empty()) {
    queue_order(Payload::make(MaintenanceRequest{0, work->kind, work->name}));
    return true;
  }
  if ((row.scope != FaultScope::cluster && nodes.empty()) || !reaches_a_link(*this, fault))
    return false;
  const Duration lasts = faults_.lasts(id, env_.choices);
  const uint32_t index = active_.add({now(),
                                      id,
                                      std::move(nodes),
                                      lasts,
                                      faults_.rule(id).name,
                                      fault,
                                      {},
                                      false,
                                      std::move(call)});
  env_.count_fault(row.text.name);
  begin_fault(index, fault);
  if (const Time until = faults_.rule(id).await_error_until.value_or(now()); until > now()) {
    active_[index].awaits_error_until = until;
    active_[index].lasts = lasts + (until - now());
  }
  if (lasts.ns > 0) active_.schedule_end(env_, index);
  return true;
}

}  // namespace ordain
