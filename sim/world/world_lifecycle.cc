// Nodes starting, crashing, restarting, pausing; and the healing that begins the liveness phase.
#include <algorithm>

#include "sim/base/over_budget.h"
#include "sim/base/quirks/runner.h"
#include "sim/base/quirks/simulator.h"
#include "sim/core/disk_misuse.h"
#include "sim/core/file_changes.h"
#include "sim/core/file_report.h"
#include "sim/core/guest.h"
#include "sim/core/harness_failure.h"
#include "sim/core/node_error.h"
#include "sim/core/node_undecided.h"
#include "sim/world/byzantine_faults.h"
#include "sim/world/handler_call.h"
#include "sim/world/killed_node.h"
#include "sim/world/liveness_stop.h"
#include "sim/world/parts/message_faults.h"
#include "sim/world/world.h"
#include "sim/world/world_observer.h"

namespace ordain {
namespace {

constexpr Duration kReadRetry = milliseconds(100);

// A node that runs a program decides itself which of its unsynced changes to files survive a crash.
void leave_page_cache(Barrier& unit) {
  for (Effect& write : unit.unforced) {
    if (!write.payload.is<FileChangeRecord>()) return;
    unit.disk.write_through(write);
  }
}

uint64_t count_unforced_records(const Barrier& unit) {
  return std::count_if(unit.unforced.begin(), unit.unforced.end(),
                       [](const Effect& write) { return !write.payload.is<FileChangeRecord>(); });
}

void record_failure(World& world, NodeId node, const std::exception& error,
                    EngineRules rules = {}) {
  world.observations().failures.push_back(failure_of(error, node, world.table(node), world.groups(),
                                                     world.now(), world.trace().count(), rules));
}

// A wrong write may reach the disk only when its node stops. The exception then ends the step.
template <class Write>
void write_survivors(World& world, NodeId node, Write write) {
  try {
    write();
  } catch (const DiskMisuse& error) {
    record_failure(world, node, error);
    throw;
  }
}

// Returns the orders for the guest's host. Other nodes do not handle the message.
auto tell_guest(Population& population, NodeId node, CtxSource source, GuestAction action) {
  EffectList asked;
  source.effects = &asked;
  population.table(node).deliver(population.slot(node), Payload::make(GuestFault{action}), node,
                                 source);
  return std::move(asked.effects);
}

}  // namespace

void World::start() {
  clocks_.start(env_);
  for (const FaultRule& rule : faults_.rules()) {
    if (ByzantineFaults::precedes_start(rule)) inject(rule, {rule.id, 0});
  }
  for (uint32_t i = 0; i < population_.size(); ++i) boot(NodeId(i));
  start_rules();
}

void World::boot(NodeId node) {
  Population::Status& status = population_.status(node);
  const bool again = status.incarnation > 0;
  const NodeDisk* unit = disks_.of(node);
  status.up = true;
  status.kernel_up = false;
  if (again) down_limit_.note_restart(group(node), node, now());
  const uint64_t number = env_.trace.count();
  env_.trace.plain(now(), EventKind::start, 0, node, status.incarnation, 0);
  observations_.lifecycle.push_back({node, true, now(), number, status.incarnation});
  if (again && !hosts_program(node))
    observations_.lifecycle.back().restart = simulated_restart(is_damaged(node), env_.rules);
  platform::stops_at_undefined_behaviour = !env_.rules.has(quirk::sanitizers_ignored);
  const uint32_t slot = population_.slot(node);
  NodeTable& table = population_.table(node);
  CtxSource sight = window(node, group(node));
  sight.incarnation = status.incarnation;
  if (observer_) observer().on_handler();
  handle(node, [&] {
    const Durable& disk = unit != nullptr ? unit->disk.contents() : Durable::none();
    HandlerCall{table, slot, sight}.boot(again ? &disk : nullptr);
    using Cause = HandlerStep::Cause;
    if (step_triggers_.watches_steps()) note_step(node, again ? Cause::restart : Cause::start);
  });
  if (hosts_program(node)) programs_.note_start(node);
}

void World::fail(NodeId node, const std::exception& error) {
  if (dynamic_cast<const RunAborted*>(&error) != nullptr) throw;
  if (counts_as_abort(error, env_.rules)) {
    effects_.clear();
    population_.table(node).abandon(slot(node));
  }
  for (const Effect& effect : effects_.effects) {
    const Payload& what = effect.payload;
    if (what.is<LogLine>() || what.is<FileReport>() || what.is<PowerLoss>() ||
        what.is<ThreadSwitch>())
      output(node, effect);
  }
  effects_.clear();
  if (dynamic_cast<const HarnessFailure*>(&error) != nullptr)
    throw HarnessFailure::EndOfRun(error.what());
  if (dynamic_cast<const NodeUndecided*>(&error) != nullptr) throw OverBudget(error.what());
  record_failure(*this, node, error, env_.rules);
  stop(node);
}

void World::crash(NodeId node) {
  active_.add_permanent_layer(LayerKind::crash, node);
  stop(node);
}

// A pause ends with the process that it suspends.
void World::end_process(NodeId node) {
  Population::Status& status = population_.status(node);
  wake(node);
  status.up = false;
  ++status.incarnation;
  leaders_.note_stop(group(node), node);
  timers_.cancel_all(env_, node);
  announce_stop(node);
  slow_nodes_.note_stop(node, now());
}

// A program's facts do not follow its writes in this way; it reports what it recovers. A node that
// healing stops never recovers, and its late facts would make goals wait for it.
void World::report_survivors(NodeId node, uint64_t survived) {
  if (hosts_program(node) || faults_.stopped()) return;
  if (env_.rules.has(quirk::surviving_writes_unreported)) return;
  disks_.of(node)->release_facts_up_to(
      survived, [&](Effect& fact, const EffectList& list) { release(node, fact, list); });
}

void World::kill(NodeId node) {
  Population::Status& status = population_.status(node);
  if (!status.up) return;
  if (const NodeDisk* unit = disks_.of(node)) report_survivors(node, unit->disk.last_queued());
  end_process(node);
  write_survivors(*this, node, [&] { settle_killed_node(effects_, disks_.of(node), now()); });
  observations_.lifecycle.push_back({node, false, now(), env_.trace.count(), status.incarnation});
  env_.trace.plain(now(), EventKind::crash, 1, node, 0, 0);
  const CtxSource source = window(node, group(node));
  handle(node, [&] {
    status.kernel_up = HandlerCall{population_.table(node), slot(node), source}.kill();
    settle_killed_node(effects_, disks_.of(node), now());
  });
}

void World::stop(NodeId node) {
  Population::Status& status = population_.status(node);
  const bool was_up = status.up;
  if (!was_up && !has_power(status, disks_.of(node))) return;
  status.kernel_up = false;
  Disk::CrashLoss loss;
  NodeDisk* unit = disks_.of(node);
  if (unit != nullptr) {
    const uint64_t queued = unit->disk.last_queued();
    write_survivors(*this, node, [&] { loss = disks_.cut_power(env_, node, population_); });
    report_survivors(node, queued - loss.lost_unsynced);
    if (loss.lost_unsynced + loss.lost_acknowledged == 0) leave_page_cache(*unit);
    loss.lost_unsynced += count_unforced_records(*unit);
    unit->forget();
  }
  if (was_up) end_process(node);
  const uint64_t number = env_.trace.count();
  env_.trace.plain(now(), EventKind::crash, 0, node, loss.kept,
                   loss.lost_unsynced + loss.lost_acknowledged);
  if (was_up) observations_.lifecycle.push_back({node, false, now(), number, status.incarnation});
  if (loss.lost_acknowledged > 0) unit->report(env_, DiskFault::lost_write, loss.lost_acknowledged);
  if (loss.torn) unit->report(env_, DiskFault::torn_write, 1);
  if (was_up && hosts_program(node)) {
    const CtxSource source = window(node, group(node));
    for (const Effect& order : tell_guest(population_, node, source, GuestAction::kill))
      output(node, order);
  }
}

void World::restart(NodeId node) {
  const Population::Status& status = population_.status(node);
  if (status.up) return;
  active_.remove_layers(LayerKind::crash, node);
  if (!programs_.maintenance(node).empty()) return;
  if (disks_.of(node) != nullptr && !disks_.read_at_start(env_, node, population_)) {
    schedule_restart(node, kReadRetry);
    return;
  }
  boot(node);
}

// Returns the event's slot. The restart does not happen while a fault keeps the node down.
uint32_t World::schedule_restart(NodeId node, Duration delay) {
  const uint32_t slot = env_.queue.schedule(now() + delay, PendingKind::restart, node);
  env_.queue[slot].incarnation = population_.status(node).incarnation;
  return slot;
}

void World::pause(NodeId node) {
  if (is_up(node)) active_.add_permanent_layer(LayerKind::pause, node);
  suspend(node);
}

void World::suspend(NodeId node) {
  Population::Status& status = population_.status(node);
  if (!status.up || status.paused) return;
  status.paused = true;
  change_pace(node);
  env_.trace.plain(now(), EventKind::pause, 0, node, 0, 0);
  if (hosts_program(node)) {
    const CtxSource source = window(node, group(node));
    for (const Effect& order : tell_guest(population_, node, source, GuestAction::pause))
      output(node, order);
  }
}

void World::resume(NodeId node) {
  if (is_paused(node)) env_.trace.plain(now(), EventKind::resume, 0, node, 0, 0);
  if (is_paused(node) && hosts_program(node)) {
    const CtxSource source = window(node, group(node));
    for (const Effect& order : tell_guest(population_, node, source, GuestAction::resume))
      output(node, order);
  }
  wake(node);
}

void World::wake(NodeId node) {
  Population::Status& status = population_.status(node);
  if (!status.paused) return;
  status.paused = false;
  active_.remove_layers(LayerKind::pause, node);
  change_pace(node);
  for (const uint32_t slot : env_.queue.unpark(node)) {
    if (env_.queue[slot].kind == PendingKind::timer) timers_.note_requeued(env_.queue[slot]);
  }
}

bool World::is_unavailable(NodeId node) const {
  return !is_up(node) || !programs_.maintenance(node).empty() || is_faulty(node) ||
         down_limit_.is_recovering(group(node), node, is_damaged(node), now());
}

bool World::can_die(NodeId node) const {
  return groups()[group(node)].is_mortal(node) && disks_.of(node) == nullptr;
}

bool World::is_dead(NodeId node) const {
  return can_die(node) && active_.has_permanent_layer(LayerKind::crash, node);
}

uint32_t World::running_clients(uint16_t group) const {
  const Group& members = groups()[group];
  uint32_t out = 0;
  for (uint32_t i = 0; i < members.mortal_clients; ++i)
    out += is_up(NodeId(members.first + members.own_servers() + i)) ? 1 : 0;
  return out;
}

uint32_t World::room_to_stop(uint16_t group) const {
  return down_limit_.room(groups()[group], [&](NodeId node) { return is_unavailable(node); });
}

bool World::may_stop(NodeId node) const {
  return !groups().is_server(node) || is_unavailable(node) || room_to_stop(group(node)) > 0;
}

std::vector<NodeId> World::within_max_down(const std::vector<NodeId>& nodes, StrikeId id) {
  return down_limit_.admit(nodes, id, groups(), [&](NodeId node) { return is_unavailable(node); });
}

void World::heal(const std::vector<NodeId>& core) {
  faults_.stop();
  if (observer_) observer().on_healing(*this);
  active_.remove_all_layers();
  programs_.end_stalls();
  env_.trace.plain(now(), EventKind::phase, 0, kNoNode, 1, core.size());
  std::vector<NodeId> outside;
  for (uint32_t i = 0; i < population_.size(); ++i) {
    if (std::find(core.begin(), core.end(), NodeId(i)) == core.end()) outside.push_back(NodeId(i));
  }
  transport_.network().cuts().clear(CutMode::drop);
  transport_.network().cuts().clear(CutMode::hold);
  if (message_faults_) detail::unshared(message_faults_).end_all();
  release_held();
  transport_.repair_links();
  if (!outside.empty()) {
    const NodeSet in(population_.size(), core);
    const NodeSet out(population_.size(), outside);
    transport_.network().cuts().add({0, CutMode::drop, in, out});
    transport_.network().cuts().add({0, CutMode::drop, out, in});
  }
  for (NodeId node : outside) {
    const uint64_t event = env_.trace.count();
    crash(node);
    if (env_.trace.recording()) env_.trace.annotate(event, liveness_stop_note());
    ++population_.status(node).incarnation;  // a restart that was under way comes to nothing
  }
  DiskConfig sound;
  sound.latency = disks_.config().latency;
  sound.throughput = disks_.config().throughput;
  for (NodeId node(0); node.value < size(); ++node.value) {
    if (disks_.of(node) != nullptr) configure_disk(node, sound);
  }
  transport_.hasten(env_);
  disks_.heal(env_, population_, timers_);
  for (NodeId node : core) {
    if (slow_nodes_.was_any_slow()) set_slowness(node, {}, {1, 1});
    if (clocks_.find(node) != nullptr) {
      Clock& clock = clocks_.change(node);
      clock.thaw(now());
      clock.set_drift(now(), 0);
      timers_.hasten(env_, node, clock);
    }
    resume(node);
    restart(node);
  }
  std::vector<std::vector<NodeId>> healthy(groups().size());
  for (NodeId node : core) {
    const Group& members = groups()[group(node)];
    const NodeId number = members.inside(node);
    if (number.value < members.servers && !is_damaged(node)) healthy[group(node)].push_back(number);
  }
  for (NodeId node : core) {
    if (!population_.status(node).up) continue;
    NodeTable& table = population_.table(node);
    CtxSource source = window(node, group(node));
    source.healthy_servers = &healthy[group(node)];
    handle(node, [&] {
      HandlerCall{table, slot(node), source}.begin_liveness_phase();
      note_other_call();
    });
  }
}

}  // namespace ordain
