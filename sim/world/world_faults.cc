// What a strike of a fault rule does, and how it is undone.
#include <algorithm>

#include "sim/world/world.h"

namespace ordain {

// How each kind begins, and how it ends if it lasts.
struct World::Striking {
  World& world;
  StruckFault& struck;

  void begin(const faults::Crash&) { each(&World::crash); }
  void end(const faults::Crash&) { each(&World::restart); }
  void begin(const faults::Restart&) { each(&World::restart); }

  void begin(const faults::Pause&) { each(&World::pause); }
  void end(const faults::Pause&) { each(&World::resume); }
  void begin(const faults::Resume&) { each(&World::resume); }

  void begin(const faults::Slow& slow) {
    world.slowness_.resize(world.size());
    for (NodeId node : struck.nodes) {
      world.set_slowness(node, slow.service_time, slow.speed.zero() ? Ratio{1, 2} : slow.speed);
      tell(EventKind::slow, 0, node, static_cast<uint64_t>(slow.service_time.ns),
           uint64_t{1'000'000} * slow.speed.num / slow.speed.den);
    }
  }
  void end(const faults::Slow&) {
    for (NodeId node : struck.nodes) {
      world.end_slowness(node);
      tell(EventKind::slow, 0, node, 0);
    }
  }

  void begin(const faults::Wipe&) {
    for (NodeId node : struck.nodes) {
      DiskUnit* unit = world.disk_of(node);
      if (unit == nullptr || world.is_up(node) || !world.may_damage(node, unit->config)) continue;
      unit->disk.wipe();
      world.damaged_[node.value] = 1;
      tell(EventKind::disk_fault, DiskFault::lost_write, node, 0, 1);
    }
  }

  void begin(const faults::Disk& disk) { configure_disks(disk.config); }
  void end(const faults::Disk&) { configure_disks(world.disk_config_); }

  void begin(const faults::Clock& fault) {
    for (NodeId first : struck.nodes) {
      const ClockChange change = fault.change;
      if (change == ClockChange::jump || change == ClockChange::drift) {
        struck.amounts.push_back(choose_between(FaultAspect::amount, fault.low, fault.high,
                                                struck.id, world.choices_, first.value));
      }
      for (NodeId node : world.groups_->whole_hosts({first})) {
        Clock& clock = world.clock(node);
        if (change == ClockChange::jump) clock.jump(world.now_, Duration{struck.amounts.back()});
        if (change == ClockChange::drift) clock.set_drift(world.now_, struck.amounts.back());
        if (change == ClockChange::freeze) clock.freeze(world.now_);
        if (change == ClockChange::thaw) clock.thaw(world.now_);
        tell_clock(change, node);
      }
    }
  }
  void end(const faults::Clock& fault) {
    for (NodeId node : world.groups_->whole_hosts(struck.nodes)) {
      if (fault.change == ClockChange::freeze) world.clock(node).thaw(world.now_);
      if (fault.change == ClockChange::drift) world.clock(node).restore_drift(world.now_);
      tell_clock({}, node);
    }
  }

  void begin(const faults::Partition& partition) {
    std::vector<Cut> made = partition_cuts(partition, world.view(kAnyGroup), id());
    const auto shape = world.faults_.rule(struck.id).action.as<faults::Partition>()->shape;
    const bool sides = !made.empty() && shape != PartitionShape::ring;
    tell(EventKind::partition, shape, kNoNode, id(), sides ? made.front().from.first_word() : 0);
    for (Cut& cut : made) cuts().add(std::move(cut));
  }
  void end(const faults::Partition&) {
    cuts().remove(id());
    tell(EventKind::heal, 0, kNoNode, id());
  }
  void begin(const faults::Heal&) {
    cuts().clear(CutMode::drop);
    tell(EventKind::heal, 0, kNoNode, kEveryId);
  }

  void begin(const faults::Hold& hold) {
    cuts().add({id(), CutMode::hold, NodeSet(world.size(), struck.nodes),
                NodeSet(world.size(), hold.other.nodes)});
    tell(EventKind::hold, 1, struck.nodes.front(), id());
  }
  void end(const faults::Hold&) {
    cuts().remove(id());
    world.release_held();
    tell(EventKind::release, 0, kNoNode, id());
  }
  void begin(const faults::Release&) {
    cuts().clear(CutMode::hold);
    world.release_held();
    tell(EventKind::release, 0, kNoNode, kEveryId);
  }

  void begin(const faults::Link& link) {
    world.network_.add_rule({struck.nodes, link.other.nodes, link.config, id()});
    tell(EventKind::link, 1, struck.nodes.front(), id());
  }
  void end(const faults::Link&) {
    world.network_.remove_rules(id());
    tell(EventKind::link, 0, struck.nodes.front(), id());
  }

 private:
  static constexpr uint64_t kEveryId = ~uint64_t{0};
  // Under which the strike's cuts and link rules stand, until they are undone.
  uint64_t id() const { return (uint64_t{struck.id.rule} + 1) << 32 | struck.id.strike; }
  Cuts& cuts() { return world.network_.cuts(); }

  void each(void (World::*befall)(NodeId)) {
    for (NodeId node : struck.nodes) (world.*befall)(node);
  }
  void configure_disks(const DiskConfig& config) {
    for (NodeId node : struck.nodes) {
      if (DiskUnit* unit = world.disk_of(node)) unit->configure(config);
    }
  }
  void tell(EventKind kind, auto detail, NodeId node, uint64_t a, uint64_t b = 0) {
    world.trace_.plain(world.now_, kind, static_cast<uint8_t>(detail), node, a, b);
  }
  void tell_clock(ClockChange change, NodeId node) {
    const Clock& clock = world.clock(node);
    tell(EventKind::clock, change, node, static_cast<uint64_t>(clock.offset(world.now_).ns),
         static_cast<uint64_t>(clock.drift_ppm()));
  }
};

void World::schedule_strikes(const std::vector<Strike>& strikes) {
  for (const Strike& strike : strikes) {
    const uint32_t slot = schedule(std::max(strike.at, now_), PendingKind::strike, kNoNode);
    pool_[slot].from = NodeId(strike.id.rule);
    pool_[slot].number = strike.id.strike;
    pool_[slot].incarnation = strike.reporter.value;
  }
}

// The world as one of its groups sees it, or all of them together.
ClusterView World::view(uint16_t group, NodeId reporter) const {
  ClusterView out;
  out.nodes = population_.size();
  for (uint16_t g = 0; g < groups_->size(); ++g) {
    const Group& members = (*groups_)[g];
    for (uint32_t i = 0; i < members.own_servers(); ++i) {
      out.everybody.push_back(NodeId(members.first + i));
      if (group == g || group == kAnyGroup) out.servers.push_back(out.everybody.back());
    }
  }
  if (group != kAnyGroup) out.leader = leaders_[group].node;
  out.reporter = reporter;
  if (!groups_->hosts().empty()) out.groups = groups_.get();
  for (uint32_t i = 0; i < population_.size(); ++i) {
    out.up.push_back(is_up(NodeId(i)) ? 1 : 0);
    out.paused.push_back(is_paused(NodeId(i)) ? 1 : 0);
    const DiskUnit* unit = disk_of(NodeId(i));
    out.writing.push_back(unit != nullptr && unit->disk.writing() ? 1 : 0);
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

std::vector<NodeId> World::resolve(const Target& target, StrikeId id, NodeId reporter,
                                   uint64_t set) const {
  const bool anywhere = target.kind == TargetKind::crashed || target.kind == TargetKind::paused ||
                        target.kind == TargetKind::all;
  const uint16_t group =
      anywhere && target.group == kAnyGroup ? kAnyGroup : struck_group(target, id, reporter);
  return groups_->whole_hosts(resolve_target(target, view(group, reporter), id, choices_, set));
}

void World::strike(uint32_t slot) {
  const StrikeId id{pool_[slot].from.value, static_cast<uint32_t>(pool_[slot].number)};
  const NodeId reporter(pool_[slot].incarnation);
  pool_.release(slot);
  if (faults_.stopped()) return;
  const FaultRule& rule = faults_.rule(id);
  Strike next;
  if (faults_.next(id, now_, choices_, next)) schedule_strikes({next});
  const Site skip{Stream::fault, static_cast<uint8_t>(FaultAspect::skip), id.rule, id.strike, 0};
  if (choices_.overridden(skip, 0) != 0) return;
  const Action action = drawn(rule.action, id, reporter);
  const bool whole_cluster = action.target() == nullptr || action.as<faults::Partition>();
  std::vector<NodeId> nodes = whole_cluster ? std::vector<NodeId>{} : action.target()->nodes;
  if (action.as<faults::Clock>()) {  // a machine has one
    nodes.erase(std::remove_if(nodes.begin(), nodes.end(),
                               [&](NodeId node) { return groups_->first_on_host(node) != node; }),
                nodes.end());
  }
  if (!whole_cluster && nodes.empty()) return;  // no leader, nobody crashed: nothing to strike
  const Duration lasts = faults_.lasts(id, choices_);
  struck_.push_back({now_, id, nodes, lasts, rule.name, action, {}});
  note(std::string(action.text().name));
  std::visit([&](const auto& kind) { Striking{*this, struck_.back()}.begin(kind); }, action.kind());
  if (lasts.ns > 0) {
    const uint32_t undo_slot = schedule(now_ + lasts, PendingKind::undo, kNoNode);
    pool_[undo_slot].from = NodeId(id.rule);
    pool_[undo_slot].number = (static_cast<uint64_t>(struck_.size() - 1) << 32) | id.strike;
  }
}

Action World::drawn(const Action& action, StrikeId id, NodeId reporter) const {
  Action out = action;
  if (Target* target = out.target()) *target = {TargetKind::nodes, resolve(*target, id, reporter)};
  if (Target* other = out.other()) {
    *other = {TargetKind::nodes, resolve(*other, id, reporter, kOtherSet)};
  }
  const auto* partition = out.as<faults::Partition>();
  if (partition == nullptr) return out;
  const uint16_t group = struck_group(*action.target(), id, reporter);
  return drawn_partition(*partition, view(group), id, choices_);
}

void World::end_slowness(NodeId node) {
  if (!slowness_.empty()) set_slowness(node, {}, {1, 1});
}

void World::set_slowness(NodeId node, Duration service_time, Ratio speed) {
  slowness_[node.value].service_time = service_time;
  slowness_[node.value].speed = speed;
  population_.status(node).slow = service_time.ns > 0 || network_.ports().narrow_in(node);
  change_pace(node);
}

void World::undo(uint32_t slot) {
  StruckFault& struck = struck_[static_cast<size_t>(pool_[slot].number >> 32)];
  pool_.release(slot);
  if (faults_.stopped()) return;
  const auto end = [&](const auto& kind) {
    if constexpr (requires { kind.lasts(); }) Striking{*this, struck}.end(kind);
  };
  std::visit(end, struck.action.kind());
}

// Held messages whose links are no longer held travel on: they arrive their delay from now.
void World::release_held() {
  std::vector<HeldMessage> still;
  for (HeldMessage& held : held_messages_) {
    if (network_.cuts().held(held.from, held.to)) {
      still.push_back(std::move(held));
    } else {
      const Duration delay = network_.after_hold(held.from, held.to, now_, held.delay);
      transmit(held.from, held.to, held.channel, std::move(held.payload), held.number, delay,
               held.flags);
    }
  }
  held_messages_ = std::move(still);
}

}  // namespace ordain
