// What a strike of a fault rule does, and how it is undone.
#include "sim/fault/effect_phrase.h"
#include "sim/fault/fault_table.h"
#include "sim/fault/maintenance.h"
#include "sim/world/killed_node.h"
#include "sim/world/parts/message_triggers.h"
#include "sim/world/world.h"

namespace ordain {

// How each kind begins, and how it ends if it lasts. Beginning also finds out whether the strike
// changes anything.
struct World::Striking {
  World& world;
  uint32_t index;  // of the strike in World::struck()
  bool ending = false;
  // A restarted program may add a stall, which moves the records.
  StruckFault& struck() const { return world.active_[index]; }

  void begin(const faults::Crash&) {
    struck().loss_seed = world.faults_.loss_seed(struck().id, world.choices());
    stop_each(&World::stop);
  }
  void begin(const faults::Kill&) {
    const ReachedCall* call = struck().call.get();
    if (call == nullptr || call->point.write.kept == 0) return stop_each(&World::kill);
    world.programs_.set_cut_call(call->node, call->point);
    stop_each(&World::kill);
    world.programs_.set_cut_call(call->node, std::nullopt);
  }
  void stop_each(void (World::*stop)(NodeId)) {
    std::set<NodeId> missed;
    for (NodeId node : struck().nodes) {
      // A node that had stopped by itself has no layer; the end of this crash restarts it.
      const bool held = world.active_.affects(LayerKind::crash, node);
      const bool outlasts = push(LayerKind::crash, node);
      const bool loses_power =
          stop == &World::stop && has_power(world.population_.status(node), world.disks_.of(node));
      mark(world.is_up(node) || loses_power || (held ? outlasts : struck().lasts.ns > 0));
      NodeDisk* unit = world.is_up(node) || loses_power ? world.disks_.of(node) : nullptr;
      const bool was_up = world.is_up(node);
      const uint64_t event = world.trace().count();
      act(stop, node);
      if (unit != nullptr) unit->disk.set_loss_seed(struck().loss_seed);
      if (was_up && world.message_faults_) interrupt_sends(node, event, missed);
    }
    std::optional<Target>& unsent_to = struck().action.as<faults::Crash>()->unsent_to;
    unsent_to.reset();
    if (!missed.empty()) unsent_to = Target{TargetKind::nodes, {missed.begin(), missed.end()}};
    std::optional<FileDamage>& damage = struck().action.as<faults::Crash>()->damage;
    if (!damage) return;
    if (!damage->seed)
      damage->seed = static_cast<uint32_t>(
          choose_between(FaultAspect::amount, 1, 60'000, struck().id, world.choices(), 1));
    for (NodeId node : struck().nodes) {
      if (!world.hosts_program(node) || world.disks_.of(node) == nullptr) continue;
      if (!world.disks_.admit_file_damage(world.env_, node, world.population_)) continue;
      world.programs_.damage_file(node, *damage);
      mark(true);
    }
  }
  void end(const faults::Crash&) {
    for (NodeId node : struck().nodes) {
      if (pop_last(LayerKind::crash, node)) act(&World::restart, node);
    }
  }
  void begin(const faults::Restart&) {
    for (NodeId node : struck().nodes) {
      mark(!world.is_up(node));
      act(&World::restart, node);
    }
  }

  void begin(const faults::Pause&) {
    for (NodeId node : struck().nodes) {
      if (!world.is_up(node)) continue;
      mark(push(LayerKind::pause, node));
      act(&World::suspend, node);
    }
  }
  void end(const faults::Pause&) {
    for (NodeId node : struck().nodes) {
      if (pop_last(LayerKind::pause, node)) act(&World::resume, node);
    }
  }
  void begin(const faults::Resume&) {
    for (NodeId node : struck().nodes) {
      mark(world.is_paused(node));
      act(&World::resume, node);
    }
  }

  void begin(const faults::Slow& slow) {
    mark(true);
    for (NodeId node : struck().nodes) {
      push(LayerKind::slow, node, (slow.service_time.ns > 0 ? 1 : 0) | (slow.speed.zero() ? 0 : 2));
      apply_slowness(node);
    }
  }
  void end(const faults::Slow&) {
    for (NodeId node : struck().nodes) {
      if (pop(LayerKind::slow, node)) apply_slowness(node);
    }
  }

  void begin(const faults::Wipe&) {
    for (NodeId node : struck().nodes) {
      if (!unmet_need(struck().action, world.condition(node)).empty()) continue;
      if (!world.disks_.wipe(world.env_, node, world.population_)) continue;
      mark(true);
      ++struck().affected_nodes;
      tell(EventKind::disk_fault, DiskFault::lost_write, node, 0, 1);
    }
  }

  void begin(const faults::Disk& disk) {
    for (NodeId node : struck().nodes) {
      NodeDisk* unit = world.disks_.of(node);
      if (unit == nullptr) continue;
      const bool overlaps = world.active_.affects(LayerKind::disk, node);
      const DiskConfig before = world.disk_config(node);
      push(LayerKind::disk, node, disk.settings);
      const DiskConfig changed = world.disk_config(node);
      mark(changed != before || (overlaps && disk.settings != 0));
      unit->note_fault();
      ++struck().affected_nodes;
      world.configure_disk(node, changed);
      tell(EventKind::disk_fault, DiskFault::changed, node, 0);
    }
  }
  void end(const faults::Disk&) {
    for (NodeId node : struck().nodes) {
      NodeDisk* unit = world.disks_.of(node);
      if (unit == nullptr) continue;
      pop(LayerKind::disk, node);
      world.configure_disk(node, world.disk_config(node));
      tell(EventKind::disk_fault, DiskFault::restored, node, 0);
    }
  }

  void begin(const faults::Clock& fault) {
    for (NodeId first : struck().nodes) {
      int64_t amount = 0;
      if (fault.change == ClockChange::jump || fault.change == ClockChange::drift) {
        amount = choose_between(FaultAspect::amount, fault.low, fault.high, struck().id,
                                world.choices(), first.value);
        struck().amounts.push_back(amount);
      }
      for (NodeId node : world.groups().whole_hosts({first})) {
        change_clock(node, fault.change, amount);
        tell_clock(fault.change, node);
      }
    }
  }
  void end(const faults::Clock& fault) {
    for (NodeId node : world.groups().whole_hosts(struck().nodes)) {
      Clock& clock = world.clocks_.change(node);
      if (fault.change == ClockChange::freeze && pop_last(LayerKind::freeze, node)) {
        clock.thaw(world.now());
        tell_clock(ClockChange::thaw, node);
      } else if (fault.change == ClockChange::drift && pop(LayerKind::drift, node)) {
        const std::optional<int64_t> left = world.active_.drift_ppm(node);
        left ? clock.set_drift(world.now(), *left) : clock.restore_drift(world.now());
        world.timers_.hasten(world.env_, node, clock);
        tell_clock(ClockChange::drift, node);
      }
    }
  }

  void begin(const faults::Partition& partition) {
    std::vector<Cut> made = partition_cuts(partition, world.view(kAnyGroup), id());
    const auto shape = world.faults_.rule(struck().id).action.as<faults::Partition>()->shape;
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
    cuts().add({id(), CutMode::hold, NodeSet(world.size(), struck().nodes),
                NodeSet(world.size(), hold.other.nodes)});
    mark(true);
    tell(EventKind::hold, 1, struck().nodes.front(), id());
    world.transport_.hold_messages_on_held_links(world.env_);
  }
  void end(const faults::Hold& hold) {
    if (hold.messages) detail::unshared(world.message_faults_).end(index);
    cuts().remove(id());
    world.release_held();
    tell(EventKind::release, 0, kNoNode, id());
  }
  void begin(const faults::Release&) {
    clear_cuts(CutMode::hold);
    world.transport_.edit_held([&](Pending& held) {
      mark((held.flags & kHeldByName) != 0);
      held.flags &= ~kHeldByName;
      return true;
    });
    if (world.message_faults_) mark(detail::unshared(world.message_faults_).end_holds());
    world.release_held();
    tell(EventKind::release, 0, kNoNode, kEveryId);
  }

  void begin(const faults::Link& link) {
    LinkRule rule{struck().nodes, link.other.nodes, link.config, id(), link.settings};
    mark(world.transport_.network().would_change(rule));
    if (struck().lasts.ns == 0) world.transport_.network().remove_rules_hidden_by(rule);
    world.transport_.network().add_rule(std::move(rule));
    tell(EventKind::link, 1, struck().nodes.front(), id());
  }
  void end(const faults::Link&) {
    world.transport_.network().remove_rules(id());
    tell(EventKind::link, 0, struck().nodes.front(), id());
  }

  void begin(const MessageFault&) { select_messages(EventKind::link); }
  void end(const MessageFault&) {
    detail::unshared(world.message_faults_).end(index);
    tell(EventKind::link, 0, struck().nodes.front(), id());
  }

  // A terminated node stays down for as long as a killed one would.
  void begin(const faults::Maintenance& work) {
    for (NodeId node : struck().nodes) {
      if (struck().action.lasts()) push(LayerKind::crash, node);
    }
    mark(true);
    world.queue_order(
        Payload::make(MaintenanceRequest{index, work.kind, work.name, struck().nodes}));
  }
  void end(const faults::Maintenance&) { end(faults::Crash{}); }

  // The program's host begins and ends a stall; see request_stalls().
  void begin(const faults::Stall&) {}
  void end(const faults::Stall&) {}

  // It counts as a change once a thread has been switched; see ActiveFaults::note_switch().
  void begin(const faults::Switch&) {
    for (NodeId node : struck().nodes) world.programs_.begin_switches(node);
  }

  void begin(const faults::Byzantine& fault) { world.make_byzantine(index, fault); }

  std::shared_ptr<const FaultNote> shared_note = nullptr;  // made for the first recorded event

 private:
  static constexpr uint64_t kEveryId = ~uint64_t{0};
  uint64_t id() const { return struck().id.packed(); }
  Cuts& cuts() { return world.transport_.network().cuts(); }
  void mark(bool changed) { struck().changed = struck().changed || changed; }

  // Adds the strike's layer. Returns whether it outlasts the others of its kind on the node.
  bool push(LayerKind kind, NodeId node, uint32_t settings = kEverySetting, int64_t ppm = 0) {
    return world.active_.add_layer(world.env_, kind, node, {index, {}, settings, ppm});
  }
  // Removes the strike's layer. Returns whether it was still in force.
  bool pop(LayerKind kind, NodeId node) {
    return world.active_.remove_layer(world.env_, kind, node, index);
  }
  bool pop_last(LayerKind kind, NodeId node) {
    return pop(kind, node) && !world.active_.affects(kind, node);
  }

  // The strike counts as a change once it has affected a message.
  void select_messages(EventKind kind) {
    tell(kind, 1, struck().nodes.front(), id());
    detail::unshared(world.message_faults_).begin(world.links(), index);
  }
  void interrupt_sends(NodeId node, uint64_t crash_event, std::set<NodeId>& missed) {
    std::string lost = detail::unshared(world.message_triggers_)
                           .interrupt(world.env_, world.transport_, node, struck(), missed);
    if (lost.empty() || !world.trace().recording()) return;
    FaultNote note = describe();
    note.messages = std::move(lost);
    world.trace().annotate(crash_event, std::make_shared<const FaultNote>(std::move(note)));
  }

  void clear_cuts(CutMode mode) {
    const size_t before = cuts().in_force().size();
    cuts().clear(mode);
    mark(cuts().in_force().size() < before);
  }

  // A slow node works at half speed unless one of its faults names a speed.
  void apply_slowness(NodeId node) {
    const faults::Slow all = world.active_.slowness(node);
    const Ratio unnamed{1, world.active_.affects(LayerKind::slow, node) ? 2U : 1U};
    world.set_slowness(node, all.service_time, all.speed.zero() ? unnamed : all.speed);
    tell(EventKind::slow, 0, node, static_cast<uint64_t>(all.service_time.ns),
         uint64_t{1'000'000} * all.speed.num / all.speed.den);
  }

  void change_clock(NodeId node, ClockChange change, int64_t amount) {
    Clock& clock = world.clocks_.change(node);
    switch (change) {
      case ClockChange::jump:
        mark(amount != 0);
        return clock.jump(world.now(), Duration{amount});
      case ClockChange::drift:
        mark(amount != clock.drift_ppm() || world.active_.affects(LayerKind::drift, node));
        push(LayerKind::drift, node, kEverySetting, amount);
        clock.set_drift(world.now(), amount);
        return world.timers_.hasten(world.env_, node, clock);
      case ClockChange::freeze:
        mark(push(LayerKind::freeze, node));
        return clock.freeze(world.now());
      case ClockChange::thaw:
        mark(clock.frozen());
        world.active_.remove_layers(LayerKind::freeze, node);
        return clock.thaw(world.now());
    }
  }

  FaultNote describe() const {
    FaultNote out;
    out.strike = id();
    out.name = struck().name;
    out.ends = ending;
    const Trigger& trigger = world.faults_.rule(struck().id).trigger;
    const FactType* fact = trigger.fact.type;
    if (trigger.kind == TriggerKind::fact &&
        (fact == nullptr || fact->meaning.kind != FactKind::bookkeeping))
      out.trigger = std::make_shared<const Trigger>(trigger);
    if (struck().call) {
      out.caller = struck().call->node;
      out.call = struck().call->point.phrase();
    }
    const Action& action = struck().action;
    if (const auto* partition = action.as<faults::Partition>()) {
      describe_partition(*partition, world.view(kAnyGroup), out);
    } else if (action.other() != nullptr) {
      out.from = struck().nodes;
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
    if (!world.trace().recording()) return;
    if (!shared_note) shared_note = std::make_shared<const FaultNote>(describe());
    world.trace().annotate(event, shared_note);
  }

  // Changes a node's state and annotates the event that reports the change, if there is one.
  void act(void (World::*change)(NodeId), NodeId node) {
    const uint64_t event = world.trace().count();
    (world.*change)(node);
    if (!ending && world.trace().count() > event) ++struck().affected_nodes;
    annotate(event);
  }
  void tell(EventKind kind, auto detail, NodeId node, uint64_t a, uint64_t b = 0) {
    world.trace().plain(world.now(), kind, static_cast<uint8_t>(detail), node, a, b);
    annotate(world.trace().count() - 1);
  }
  void tell_clock(ClockChange change, NodeId node) {
    const Clock& clock = world.clocks_.change(node);
    tell(EventKind::clock, change, node, static_cast<uint64_t>(clock.offset(world.now()).ns),
         static_cast<uint64_t>(clock.drift_ppm()));
  }
};

void World::begin_fault(uint32_t index, const Action& action) {
  visit_fault(action, [&](const auto& kind) { Striking{*this, index}.begin(kind); });
}

void World::end_fault(uint32_t index) {
  active_.note_end(index, now());
  Striking ending{*this, index, true};
  visit_fault(active_[index].action, [&](const auto& kind) {
    if constexpr (requires { ending.end(kind); }) {
      ending.end(kind);
    } else {
      SIM_ASSERT(!active_[index].action.lasts());
    }
  });
}

// A story or a failed call may have ended the fault sooner.
void World::undo(uint32_t slot) {
  const uint32_t index = detail::ActiveFaults::index_of(env_.queue[slot]);
  env_.queue.release(slot);
  if (!faults_.stopped() && !active_.has_ended(index)) end_fault(index);
}

bool World::is_in_force(uint32_t index) const {
  const StruckFault& fault = struck().at(index);
  if (active_.has_ended(index) || !fault.action.lasts()) return false;
  const std::vector<Cut>& cuts = transport_.network().cuts().in_force();
  const auto is_own = [&](const Cut& cut) { return cut.id == fault.id.packed(); };
  switch (kind_of(fault.action)) {
    case FaultKind::crash:
    case FaultKind::kill:
      return active_.has_layer(LayerKind::crash, index);
    case FaultKind::pause:
      return active_.has_layer(LayerKind::pause, index);
    case FaultKind::slow:
      return active_.has_layer(LayerKind::slow, index);
    case FaultKind::partition:
    case FaultKind::hold:
      return std::any_of(cuts.begin(), cuts.end(), is_own) ||
             (message_faults_ && message_faults_->is_in_force(index));
    default:
      return fault.lasts.ns == 0 || fault.time + fault.lasts > now();
  }
}

void World::set_slowness(NodeId node, Duration service_time, Ratio speed) {
  slow_nodes_.set(node, service_time, speed);
  population_.status(node).slow =
      service_time.ns > 0 || transport_.network().ports().narrow_in(node);
  change_pace(node);
  slow_nodes_.hasten(env_, node, incarnation(node));
}

void World::restore_speed(NodeId node) {
  active_.remove_layers(LayerKind::slow, node);
  set_slowness(node, {}, {1, 1});
  env_.trace.plain(now(), EventKind::slow, 0, node, 0, 0);
}

}  // namespace ordain
