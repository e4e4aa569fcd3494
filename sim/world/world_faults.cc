// What a strike of a fault rule does, and how it is undone.
#include "sim/base/quirks/simulator.h"
#include "sim/fault/effect_phrase.h"
#include "sim/story/story_progress.h"
#include "sim/world/byzantine_faults.h"
#include "sim/world/killed_node.h"
#include "sim/world/message_faults.h"
#include "sim/world/world.h"

namespace ordain {

// How each kind begins, and how it ends if it lasts. Beginning also finds out whether the strike
// changes anything.
struct World::Striking {
  World& world;
  uint32_t index;  // of the strike in struck_
  bool ending = false;
  StruckFault& struck = world.struck_[index];

  void begin(const faults::Crash&) {
    struck.loss_seed = world.faults_.loss_seed(struck.id, world.choices_);
    stop_each(&World::stop);
  }
  void begin(const faults::Kill&) {
    const ReachedCall* call = struck.call.get();
    if (call == nullptr || call->point.write.kept == 0) return stop_each(&World::kill);
    world.program_machines_[call->node.value].cut_call = call->point;
    stop_each(&World::kill);
    world.program_machines_[call->node.value].cut_call.reset();
  }
  void stop_each(void (World::*stop)(NodeId)) {
    std::set<NodeId> missed;
    for (NodeId node : struck.nodes) {
      // A node that had stopped by itself has no layer; the end of this crash restarts it.
      const bool held = world.layers_.any(LayerKind::crash, node);
      const bool outlasts = push(LayerKind::crash, node);
      const bool loses_power =
          stop == &World::stop && has_power(world.population_.status(node), world.disk_of(node));
      mark(world.is_up(node) || loses_power || (held ? outlasts : struck.lasts.ns > 0));
      DiskUnit* unit = world.is_up(node) || loses_power ? world.disk_of(node) : nullptr;
      const bool was_up = world.is_up(node);
      const uint64_t event = world.trace_.count();
      act(stop, node);
      if (unit != nullptr) unit->disk.set_loss_seed(struck.loss_seed);
      if (was_up && world.message_faults_) interrupt_sends(node, event, missed);
    }
    std::optional<Target>& unsent_to = struck.action.as<faults::Crash>()->unsent_to;
    unsent_to.reset();
    if (!missed.empty()) unsent_to = Target{TargetKind::nodes, {missed.begin(), missed.end()}};
    std::optional<FileDamage>& damage = struck.action.as<faults::Crash>()->damage;
    if (!damage) return;
    if (!damage->seed)
      damage->seed = static_cast<uint32_t>(
          choose_between(FaultAspect::amount, 1, 60'000, struck.id, world.choices_, 1));
    for (NodeId node : struck.nodes) mark(world.damage_file(node, *damage));
  }
  void end(const faults::Crash&) {
    for (NodeId node : struck.nodes) {
      if (pop_last(LayerKind::crash, node)) act(&World::restart, node);
    }
  }
  void begin(const faults::Restart&) {
    for (NodeId node : struck.nodes) {
      mark(!world.is_up(node));
      act(&World::restart, node);
    }
  }

  void begin(const faults::Pause&) {
    for (NodeId node : struck.nodes) {
      if (!world.is_up(node)) continue;
      mark(push(LayerKind::pause, node));
      act(&World::suspend, node);
    }
  }
  void end(const faults::Pause&) {
    for (NodeId node : struck.nodes) {
      if (pop_last(LayerKind::pause, node)) act(&World::resume, node);
    }
  }
  void begin(const faults::Resume&) {
    for (NodeId node : struck.nodes) {
      mark(world.is_paused(node));
      act(&World::resume, node);
    }
  }

  void begin(const faults::Slow& slow) {
    world.slowness_.resize(world.size());
    mark(true);
    for (NodeId node : struck.nodes) {
      push(LayerKind::slow, node, (slow.service_time.ns > 0 ? 1 : 0) | (slow.speed.zero() ? 0 : 2));
      apply_slowness(node);
    }
  }
  void end(const faults::Slow&) {
    for (NodeId node : struck.nodes) {
      if (pop(LayerKind::slow, node)) apply_slowness(node);
    }
  }

  void begin(const faults::Wipe&) {
    for (NodeId node : struck.nodes) {
      DiskUnit* unit = world.disk_of(node);
      if (unit == nullptr || world.is_up(node) || !world.may_damage(node, unit->config)) continue;
      unit->disk.wipe();
      world.damaged_[node.value] = 1;
      mark(true);
      ++struck.affected_nodes;
      tell(EventKind::disk_fault, DiskFault::lost_write, node, 0, 1);
    }
  }

  void begin(const faults::Disk& disk) {
    for (NodeId node : struck.nodes) {
      DiskUnit* unit = world.disk_of(node);
      if (unit == nullptr) continue;
      const bool overlaps = world.layers_.any(LayerKind::disk, node);
      const DiskConfig before = world.disk_config(node);
      push(LayerKind::disk, node, disk.settings);
      const DiskConfig changed = world.disk_config(node);
      mark(changed != before || (overlaps && disk.settings != 0));
      unit->faulted = true;
      ++struck.affected_nodes;
      world.configure_disk(node, changed);
      tell(EventKind::disk_fault, DiskFault::changed, node, 0);
    }
  }
  void end(const faults::Disk&) {
    for (NodeId node : struck.nodes) {
      DiskUnit* unit = world.disk_of(node);
      if (unit == nullptr) continue;
      pop(LayerKind::disk, node);
      world.configure_disk(node, world.disk_config(node));
      tell(EventKind::disk_fault, DiskFault::restored, node, 0);
    }
  }

  void begin(const faults::Clock& fault) {
    for (NodeId first : struck.nodes) {
      int64_t amount = 0;
      if (fault.change == ClockChange::jump || fault.change == ClockChange::drift) {
        amount = choose_between(FaultAspect::amount, fault.low, fault.high, struck.id,
                                world.choices_, first.value);
        struck.amounts.push_back(amount);
      }
      for (NodeId node : world.groups_->whole_hosts({first})) {
        change_clock(node, fault.change, amount);
        tell_clock(fault.change, node);
      }
    }
  }
  void end(const faults::Clock& fault) {
    for (NodeId node : world.groups_->whole_hosts(struck.nodes)) {
      Clock& clock = world.clock(node);
      if (fault.change == ClockChange::freeze && pop_last(LayerKind::freeze, node)) {
        clock.thaw(world.now_);
        tell_clock(ClockChange::thaw, node);
      } else if (fault.change == ClockChange::drift && pop(LayerKind::drift, node)) {
        const std::vector<FaultLayer>& left = world.layers_.of(LayerKind::drift, node);
        left.empty() ? clock.restore_drift(world.now_)
                     : clock.set_drift(world.now_, left.back().drift_ppm);
        world.hasten_timers(node);
        tell_clock(ClockChange::drift, node);
      }
    }
  }

  void begin(const faults::Partition& partition) {
    std::vector<Cut> made = partition_cuts(partition, world.view(kAnyGroup), id());
    const auto shape = world.faults_.rule(struck.id).action.as<faults::Partition>()->shape;
    const bool sides = !made.empty() && shape != PartitionShape::ring;
    mark(true);
    tell(EventKind::partition, shape, kNoNode, id(), sides ? made.front().from.first_word() : 0);
    for (Cut& cut : made) cuts().add(std::move(cut));
  }
  void end(const faults::Partition&) {
    cuts().remove(id());
    tell(EventKind::heal, 0, kNoNode, id());
  }
  void begin(const faults::Heal&) {
    clear_cuts(CutMode::drop);
    tell(EventKind::heal, 0, kNoNode, kEveryId);
  }

  void begin(const faults::Hold& hold) {
    if (hold.messages) return select_messages(EventKind::hold);
    cuts().add({id(), CutMode::hold, NodeSet(world.size(), struck.nodes),
                NodeSet(world.size(), hold.other.nodes)});
    mark(true);
    tell(EventKind::hold, 1, struck.nodes.front(), id());
    world.hold_in_flight();
  }
  void end(const faults::Hold& hold) {
    if (hold.messages) MessageFaults(world).end(index);
    cuts().remove(id());
    world.release_held();
    tell(EventKind::release, 0, kNoNode, id());
  }
  void begin(const faults::Release&) {
    clear_cuts(CutMode::hold);
    for (HeldMessage& held : world.held_messages_) {
      mark((held.flags & kHeldByName) != 0);
      held.flags &= ~kHeldByName;
    }
    if (world.message_faults_) mark(MessageFaults(world).end_holds());
    world.release_held();
    tell(EventKind::release, 0, kNoNode, kEveryId);
  }

  void begin(const faults::Link& link) {
    if (link.messages) return select_messages(EventKind::link);
    LinkRule rule{struck.nodes, link.other.nodes, link.config, id(), link.settings};
    mark(world.network_.would_change(rule));
    if (struck.lasts.ns == 0) world.network_.remove_rules_hidden_by(rule);
    world.network_.add_rule(std::move(rule));
    tell(EventKind::link, 1, struck.nodes.front(), id());
  }
  void end(const faults::Link& link) {
    if (link.messages) MessageFaults(world).end(index);
    world.network_.remove_rules(id());
    tell(EventKind::link, 0, struck.nodes.front(), id());
  }

  std::shared_ptr<const FaultNote> shared_note = nullptr;  // made for the first recorded event

 private:
  static constexpr uint64_t kEveryId = ~uint64_t{0};
  uint64_t id() const { return struck.id.packed(); }
  Cuts& cuts() { return world.network_.cuts(); }
  void mark(bool changed) { struck.changed = struck.changed || changed; }

  // Adds the strike's layer. Returns whether it outlasts the others of its kind on the node.
  bool push(LayerKind kind, NodeId node, uint32_t settings = kEverySetting, int64_t ppm = 0) {
    if (world.engine_rules_.has(quirk::faults_end_together)) world.layers_.clear(kind, node);
    const Time until = struck.lasts.ns > 0 ? world.now_ + struck.lasts : Time::max();
    return world.layers_.add(kind, node, {index, until, settings, ppm});
  }
  // Removes the strike's layer. Returns whether it was still in force.
  bool pop(LayerKind kind, NodeId node) {
    if (world.engine_rules_.has(quirk::faults_end_together)) world.layers_.clear(kind, node);
    return world.engine_rules_.has(quirk::faults_end_together) ||
           world.layers_.remove(kind, node, index);
  }
  bool pop_last(LayerKind kind, NodeId node) {
    return pop(kind, node) && !world.layers_.any(kind, node);
  }

  // The strike counts as a change once it has affected a message.
  void select_messages(EventKind kind) {
    tell(kind, 1, struck.nodes.front(), id());
    MessageFaults(world).begin(index);
  }
  void interrupt_sends(NodeId node, uint64_t crash_event, std::set<NodeId>& missed) {
    std::string lost = MessageFaults(world).interrupt(node, struck, missed);
    if (lost.empty() || !world.trace_.recording()) return;
    FaultNote note = describe();
    note.messages = std::move(lost);
    world.trace_.annotate(crash_event, std::make_shared<const FaultNote>(std::move(note)));
  }

  void clear_cuts(CutMode mode) {
    const size_t before = cuts().in_force().size();
    cuts().clear(mode);
    mark(cuts().in_force().size() < before);
  }

  // A slow node works at half speed unless one of its faults names a speed.
  void apply_slowness(NodeId node) {
    faults::Slow all;
    for (const FaultLayer& layer : world.layers_.of(LayerKind::slow, node)) {
      const faults::Slow& slow = *world.struck_[layer.strike].action.as<faults::Slow>();
      if (slow.service_time.ns > 0) all.service_time = slow.service_time;
      if (!slow.speed.zero()) all.speed = slow.speed;
    }
    const Ratio unnamed{1, world.layers_.any(LayerKind::slow, node) ? 2U : 1U};
    world.set_slowness(node, all.service_time, all.speed.zero() ? unnamed : all.speed);
    world.hasten_service(node);
    tell(EventKind::slow, 0, node, static_cast<uint64_t>(all.service_time.ns),
         uint64_t{1'000'000} * all.speed.num / all.speed.den);
  }

  void change_clock(NodeId node, ClockChange change, int64_t amount) {
    Clock& clock = world.clock(node);
    switch (change) {
      case ClockChange::jump:
        mark(amount != 0);
        return clock.jump(world.now_, Duration{amount});
      case ClockChange::drift:
        mark(amount != clock.drift_ppm() || world.layers_.any(LayerKind::drift, node));
        push(LayerKind::drift, node, kEverySetting, amount);
        clock.set_drift(world.now_, amount);
        return world.hasten_timers(node);
      case ClockChange::freeze:
        mark(push(LayerKind::freeze, node));
        return clock.freeze(world.now_);
      case ClockChange::thaw:
        mark(clock.frozen());
        world.layers_.clear(LayerKind::freeze, node);
        return clock.thaw(world.now_);
    }
  }

  FaultNote describe() const {
    FaultNote out;
    out.strike = id();
    out.name = struck.name;
    out.ends = ending;
    const Trigger& trigger = world.faults_.rule(struck.id).trigger;
    const FactType* fact = trigger.fact.type;
    if (trigger.kind == TriggerKind::fact &&
        (fact == nullptr || fact->meaning.kind != FactKind::bookkeeping))
      out.trigger = std::make_shared<const Trigger>(trigger);
    if (struck.call) {
      out.caller = struck.call->node;
      out.call = struck.call->point.phrase();
    }
    const Action& action = struck.action;
    if (const auto* partition = action.as<faults::Partition>()) {
      describe_partition(*partition, world.view(kAnyGroup), out);
    } else if (action.other() != nullptr) {
      out.from = struck.nodes;
      out.to = action.other()->nodes;
    }
    if (message_fault(action) != nullptr) {
      out.messages = message_fault_sentence(action, world.groups(), ending);
    }
    const auto* link = action.as<faults::Link>();
    const auto* disk = action.as<faults::Disk>();
    if (link != nullptr) out.effect = effect_phrase(*link);
    if (disk != nullptr) out.effect = effect_phrase(*disk);
    if (link != nullptr && link->settings != kEverySetting) {
      out.settings = setting_keys<LinkConfig>(link->settings);
    }
    if (disk != nullptr && disk->settings != kEverySetting) {
      out.settings = setting_keys<DiskConfig>(disk->settings);
    }
    return out;
  }
  void annotate(uint64_t event) {
    if (!world.trace_.recording()) return;
    if (!shared_note) shared_note = std::make_shared<const FaultNote>(describe());
    world.trace_.annotate(event, shared_note);
  }

  // Changes a node's state and annotates the event that reports the change, if there is one.
  void act(void (World::*change)(NodeId), NodeId node) {
    const uint64_t event = world.trace_.count();
    (world.*change)(node);
    if (!ending && world.trace_.count() > event) ++struck.affected_nodes;
    annotate(event);
  }
  void tell(EventKind kind, auto detail, NodeId node, uint64_t a, uint64_t b = 0) {
    world.trace_.plain(world.now_, kind, static_cast<uint8_t>(detail), node, a, b);
    annotate(world.trace_.count() - 1);
  }
  void tell_clock(ClockChange change, NodeId node) {
    const Clock& clock = world.clock(node);
    tell(EventKind::clock, change, node, static_cast<uint64_t>(clock.offset(world.now_).ns),
         static_cast<uint64_t>(clock.drift_ppm()));
  }
};

void World::begin_fault(uint32_t index, const Action& action) {
  if (action.byzantine()) return ByzantineFaults(*this).begin(index);
  std::visit([&](const auto& kind) { Striking{*this, index}.begin(kind); }, action.kind());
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

void World::schedule_undo(uint32_t index) {
  const StruckFault& struck = struck_[index];
  const uint32_t slot = schedule(struck.time + struck.lasts, PendingKind::undo, kNoNode);
  pool_[slot].from = NodeId(struck.id.rule);
  pool_[slot].number = (uint64_t{index} << 32) | struck.id.strike;
}

void World::undo(uint32_t slot) {
  const auto index = static_cast<uint32_t>(pool_[slot].number >> 32);
  pool_.release(slot);
  if (faults_.stopped() || (story_ && story_->ended_faults.contains(index))) return;
  const StruckFault& struck = struck_[index];
  // A failed call has brought the end forward.
  if (faults_.rule(struck.id).await_error_until && struck.time + struck.lasts < now_) return;
  end_fault(index);
}

void World::end_fault(uint32_t index) {
  const auto end = [&](const auto& kind) {
    if constexpr (requires { kind.lasts(); }) Striking{*this, index, true}.end(kind);
  };
  if (struck_[index].action.maintenance()) return end(faults::Crash{});
  std::visit(end, struck_[index].action.kind());
}

}  // namespace ordain
