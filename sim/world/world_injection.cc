// Decides when a fault rule fires and which nodes it hits. world_faults.cc applies the fault.
#include <algorithm>

#include "sim/base/quirks/program_host.h"
#include "sim/base/quirks/runner.h"
#include "sim/base/quirks/simulator.h"
#include "sim/fault/maintenance.h"
#include "sim/story/story.h"
#include "sim/story/story_director.h"
#include "sim/world/byzantine_faults.h"
#include "sim/world/driver_node.h"
#include "sim/world/message_faults.h"
#include "sim/world/world.h"

namespace ordain {

void World::schedule_strikes(const std::vector<Strike>& strikes) {
  for (const Strike& strike : strikes) {
    const uint32_t slot = schedule(std::max(strike.at, now_), PendingKind::strike, kNoNode);
    pool_[slot].from = NodeId(strike.id.rule);
    pool_[slot].number = strike.id.strike;
    pool_[slot].incarnation = strike.reporter.value;
    pool_[slot].flags = strike.has_waited ? 1 : 0;
    if (story_ && is_story_rule(strike.id.rule)) StoryDirector(*this).note_scheduled(strike);
  }
}

// The strike keeps its rank among simultaneous events. The queue takes entries only in that order.
void World::replace_timed_rule(const FaultRule& rule) {
  SIM_ASSERT(rule.trigger.at > now_ && !rule.crash_point);
  faults_.replace(rule);
  std::vector<EventQueue::Entry> entries;
  entries.reserve(queue_.size());
  while (!queue_.empty()) entries.push_back(queue_.pop());
  const auto strike = std::find_if(entries.begin(), entries.end(), [&](const auto& entry) {
    const Pending& pending = pool_[static_cast<uint32_t>(entry.order & kSlotMask)];
    return pending.order == entry.order && pending.kind == PendingKind::strike &&
           pending.from == NodeId(rule.id);
  });
  SIM_ASSERT(strike != entries.end());
  pool_[static_cast<uint32_t>(strike->order & kSlotMask)].time = rule.trigger.at;
  strike->time = static_cast<uint64_t>(rule.trigger.at.ns);
  std::sort(entries.begin(), entries.end());
  queue_.clear();
  for (const EventQueue::Entry& entry : entries) queue_.push(entry);
}

// The world as one of its groups sees it, or all of them together.
ClusterView World::view(uint16_t group, NodeId reporter) const {
  ClusterView out;
  out.nodes = population_.size();
  for (auto* nodes : {&out.everybody, &out.servers, &out.clients}) nodes->reserve(out.nodes);
  for (uint16_t g = 0; g < groups_->size(); ++g) {
    const Group& members = (*groups_)[g];
    for (uint32_t i = 0; i < members.own_servers(); ++i) {
      out.everybody.push_back(NodeId(members.first + i));
      if (group == g || group == kAnyGroup) out.servers.push_back(out.everybody.back());
    }
    if (group != g && group != kAnyGroup) continue;
    for (uint32_t i = 0; i < members.clients; ++i) {
      const NodeId client(members.first + members.own_servers() + i);
      if (is_up(client)) out.clients.push_back(client);
    }
  }
  if (group != kAnyGroup) {
    out.leader = leaders_[group].node;
    out.leaders = leaders_[group].claims.leaders();
    out.leader_share = leaders_[group].fact.share;
  }
  out.reporter = reporter;
  if (!groups_->hosts().empty()) out.groups = groups_.get();
  for (auto* flags : {&out.up, &out.paused, &out.writing}) flags->resize(out.nodes);
  for (uint32_t i = 0; i < out.nodes; ++i) {
    out.up[i] = is_up(NodeId(i)) ? 1 : 0;
    out.paused[i] = is_paused(NodeId(i)) ? 1 : 0;
    const DiskUnit* unit = disk_of(NodeId(i));
    out.writing[i] = unit != nullptr && unit->disk.writing() ? 1 : 0;
  }
  return out;
}

uint16_t World::struck_group(const Target& target, StrikeId id, NodeId reporter) const {
  constexpr uint64_t kDrawn = 4'000;  // above those of the sets of nodes (targets.h)
  if (groups_->size() == 1) return 0;
  if (target.group != kAnyGroup) return target.group;
  if (reporter.valid()) return group(reporter);
  const int64_t last = groups_->size() - ((*groups_)[groups_->size() - 1].parties > 0 ? 2 : 1);
  return static_cast<uint16_t>(choose_between(FaultAspect::target, 0, last, id, choices_, kDrawn));
}

ClusterView World::view_of(const Target& target, StrikeId id, NodeId reporter) const {
  const bool anywhere = target.kind == TargetKind::crashed || target.kind == TargetKind::paused ||
                        target.kind == TargetKind::all || target.kind == TargetKind::any_client ||
                        (!target.within.empty() &&
                         (target.kind == TargetKind::any || target.kind == TargetKind::writing));
  const uint16_t group =
      anywhere && target.group == kAnyGroup ? kAnyGroup : struck_group(target, id, reporter);
  return view(group, reporter);
}

std::vector<NodeId> World::resolve(const Target& target, StrikeId id, NodeId reporter,
                                   uint64_t set) const {
  return groups_->whole_hosts(
      resolve_target(target, view_of(target, id, reporter), id, choices_, set));
}

bool World::can_affect(const Action& action, NodeId node) const {
  if (action.byzantine()) return !is_faulty(node);
  const bool needs_disk = action.as<faults::Disk>() || action.as<faults::Wipe>();
  if (needs_disk && disk_of(node) == nullptr) return false;
  if (action.as<faults::Restart>() || action.as<faults::Wipe>()) return !is_up(node);
  if (!is_up(node)) return false;
  if (action.as<faults::Pause>()) return !is_paused(node);
  if (action.as<faults::Resume>()) return is_paused(node);
  const auto* fault = action.as<faults::Clock>();
  if (fault == nullptr) return true;
  const bool is_frozen = layers_.any(LayerKind::freeze, node);
  return fault->change != (is_frozen ? ClockChange::freeze : ClockChange::thaw);
}

// Samples again only if the first sample is useless, so that all other seeds keep their runs.
void World::replace_unaffected(const Action& action, StrikeId id, NodeId reporter,
                               Action& sampled) const {
  if (action.target() == nullptr || action.maintenance() || action.stall()) return;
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
  const std::vector<NodeId> first = sampled.target()->nodes;
  const auto is_affected = [&](NodeId node) { return can_affect(action, node); };
  const bool is_useless = has_two_ends ? !first.empty() && first == sampled.other()->nodes &&
                                             first == groups_->whole_hosts({first[0]})
                                       : std::none_of(first.begin(), first.end(), is_affected);
  if (!is_useless) return;
  (changes_other ? sampled.other() : sampled.target())->nodes =
      resample_target(target, view_of(target, id, reporter), id, choices_, [&](NodeId node) {
        return is_affected(node) && node != driver_node(*groups_) &&
               std::count(first.begin(), first.end(), node) == 0;
      });
}

void World::strike(uint32_t slot) {
  const StrikeId id{pool_[slot].from.value, static_cast<uint32_t>(pool_[slot].number)};
  const NodeId reporter(pool_[slot].incarnation);
  const bool has_waited = pool_[slot].flags != 0;
  pool_.release(slot);
  if (faults_.stopped()) return;
  if (has_waited) return end_wait(id);
  if (story_ && id.rule == StoryDirector::kAlarmRule) return StoryDirector(*this).advance();
  Strike next;
  if (faults_.next(id, now_, choices_, next)) schedule_strikes({next});
  if (story_ && is_story_rule(id.rule)) return StoryDirector(*this).fire(id, reporter);
  apply_rule(id, reporter);
}

bool World::apply_rule(StrikeId id, NodeId reporter) {
  constexpr int64_t kCutPlaces = 60'000;
  const FaultRule& rule = faults_.rule(id);
  const Site skip{Stream::fault, static_cast<uint8_t>(FaultAspect::skip), id.rule, id.strike, 0};
  if (choices_.overridden(skip, 0) != 0) return true;
  Action action = drawn(rule.action, id, reporter);
  if (const faults::Stall* stall = action.stall()) {
    request_stalls(id, *stall);
    return true;
  }
  if (awaits_single_message(action)) {
    MessageFaults(*this).await(id, action);
    return true;
  }
  if (rule.crash_point && action.as<faults::Crash>() != nullptr) {
    const std::vector<NodeId>& targets = action.target()->nodes;
    if (targets.empty() && rule.action.target()->kind != TargetKind::reporter) return false;
    CrashPointPattern pattern = *rule.crash_point;
    if (pattern.tearable && !pattern.kept_pages && action.as<faults::Kill>() != nullptr &&
        !engine_rules_.has(quirk::kills_cut_no_write)) {
      pattern.kept_pages =
          static_cast<uint32_t>(choose_between(FaultAspect::shape, 1, kCutPlaces, id, choices_));
    }
    const bool skips_shared_memory =
        action.as<faults::Kill>() == nullptr && !engine_rules_.has(quirk::aims_at_shared_memory);
    if (crash_points_.await(id, pattern, targets, choices_, skips_shared_memory)) {
      schedule_strikes({{id, now_ + rule.crash_point->within, kNoNode, true}});
      return true;
    }
  }
  const size_t before = struck_.size();
  inject(id, action, nullptr);
  return struck_.size() > before || action.maintenance() != nullptr;
}

// The node makes no further call at this instant, so the strikes directly follow this one.
void World::reach_crash_point(NodeId node, const CrashPoint& point) {
  if (faults_.stopped() || !groups_->is_server(node)) return;
  for (const StrikeId id : crash_points_.on_call(node, point, now_)) {
    schedule_strikes({{id, now_, kNoNode, true}});
  }
}

void World::end_wait(StrikeId id) {
  if (awaits_single_message(faults_.rule(id).action)) return MessageFaults(*this).end_wait(id);
  std::optional<CrashPoints::Wait> wait = crash_points_.take(id);
  if (!wait) return;
  const auto call = wait->reached ? std::make_shared<const ReachedCall>(*wait->reached) : nullptr;
  if (call && wait->targets.empty()) wait->targets = groups_->whole_hosts({call->node});
  Action action = faults_.rule(id).action;
  *action.target() = {TargetKind::nodes, wait->targets};
  inject(id, action, call);
}

// Requires that the action's targets are named.
void World::inject(StrikeId id, Action& action, std::shared_ptr<const ReachedCall> call) {
  const bool whole_cluster = action.target() == nullptr || action.as<faults::Partition>();
  std::vector<NodeId> nodes = whole_cluster ? std::vector<NodeId>{} : action.target()->nodes;
  if (action.as<faults::Clock>()) {  // a machine has one
    nodes.erase(std::remove_if(nodes.begin(), nodes.end(),
                               [&](NodeId node) { return groups_->first_on_host(node) != node; }),
                nodes.end());
  }
  const faults::Maintenance* work = action.maintenance();
  const bool is_limited_liar = action.byzantine() && !is_story_rule(id.rule) &&
                               ByzantineFaults::obeys_max_down(*this, nodes);
  if (action.as<faults::Crash>() || (work && action.lasts()) || is_limited_liar) {
    nodes = action.target()->nodes = within_max_down(nodes, id);
  }
  if (work && nodes.empty())
    queue_order(Payload::make(MaintenanceRequest{0, work->kind, work->name}));
  if (!whole_cluster && nodes.empty()) return;  // no leader, nobody crashed: nothing to strike
  if (!reaches_a_link(action)) return;
  const Duration lasts = faults_.lasts(id, choices_);
  struck_.push_back(
      {now_, id, nodes, lasts, faults_.rule(id).name, action, {}, false, std::move(call)});
  note(std::string(action.text().name));
  const auto index = static_cast<uint32_t>(struck_.size() - 1);
  work ? request_maintenance(index) : begin_fault(index, action);
  if (const Time until = faults_.rule(id).await_error_until.value_or(now_); until > now_) {
    struck_[index].awaits_error_until = until;
    struck_[index].lasts = lasts + (until - now_);
  }
  if (lasts.ns > 0) schedule_undo(index);
}

// Returns false for a partition, hold or link fault that has no node at one of its ends.
bool World::reaches_a_link(const Action& drawn) const {
  const auto* partition = drawn.as<faults::Partition>();
  if (partition == nullptr) {
    return engine_rules_.has(quirk::empty_link_faults_count) || drawn.other() == nullptr ||
           !drawn.other()->nodes.empty();
  }
  const std::vector<Cut> cuts = partition_cuts(*partition, view(kAnyGroup), 0);
  return std::any_of(cuts.begin(), cuts.end(),
                     [](const Cut& cut) { return !cut.from.empty() && !cut.to.empty(); });
}

Action World::drawn(const Action& action, StrikeId id, NodeId reporter) const {
  if (action.byzantine()) return ByzantineFaults::drawn(*this, *action.byzantine(), id, reporter);
  Action out = action;
  if (Target* target = out.target()) *target = {TargetKind::nodes, resolve(*target, id, reporter)};
  const bool hits_nodes = out.other() == nullptr || out.as<faults::Partition>() != nullptr;
  if (out.target() && hits_nodes) std::erase(out.target()->nodes, driver_node(*groups_));
  if (out.maintenance() && !out.lasts() && out.target()->nodes.empty() &&
      action.target()->kind == TargetKind::any) {
    // An upgrade or a task must not be lost while all of its servers are down.
    out.target()->nodes =
        choose_some(action.target()->within, 1, FaultAspect::target, id, choices_);
  }
  if (Target* other = out.other()) {
    *other = {TargetKind::nodes, resolve(*other, id, reporter, kOtherSet)};
  }
  if (!engine_rules_.has(quirk::ineffective_targets)) replace_unaffected(action, id, reporter, out);
  const auto* partition = out.as<faults::Partition>();
  if (partition == nullptr) return out;
  const uint16_t group = struck_group(*action.target(), id, reporter);
  return drawn_partition(*partition, view(group), id, choices_);
}

}  // namespace ordain
