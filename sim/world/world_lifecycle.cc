// Nodes starting, crashing, restarting, pausing; and the healing that begins the liveness phase.
#include <algorithm>

#include "sim/base/over_budget.h"
#include "sim/base/quirks/runner.h"
#include "sim/base/quirks/simulator.h"
#include "sim/core/disk_misuse.h"
#include "sim/core/file_changes.h"
#include "sim/core/file_report.h"
#include "sim/core/guest.h"
#include "sim/core/node_error.h"
#include "sim/core/node_undecided.h"
#include "sim/story/story_director.h"
#include "sim/world/byzantine_faults.h"
#include "sim/world/driver_node.h"
#include "sim/world/handler_call.h"
#include "sim/world/killed_node.h"
#include "sim/world/liveness_stop.h"
#include "sim/world/message_faults.h"
#include "sim/world/world.h"

namespace ordain {
namespace {

constexpr Duration kReadRetry = milliseconds(100);

LinkConfig without_faults(LinkConfig link) {
  link.loss = link.duplicate = link.corrupt = Ratio{};
  link.bursts = {};
  link.queue = 0;
  return link;
}

// What stays is how the links were configured to be: their delays, order and bandwidth.
NetworkConfig without_faults(const NetworkConfig& config) {
  NetworkConfig out;
  out.all = without_faults(config.all);
  for (const LinkRule& rule : config.links) {
    if (rule.id != 0) continue;  // a fault's
    out.links.push_back({rule.from, rule.to, without_faults(rule.config), 0, rule.settings});
  }
  return out;
}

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
  const ClockConfig& config = clock_config_;
  const bool ranges = config.skew_low != config.skew_high || config.skew_low.ns != 0 ||
                      config.drift_low_ppm != 0 || config.drift_high_ppm != 0;
  if (ranges || !config.nodes.empty()) {
    for (uint32_t i = 0; i < population_.size(); ++i) {
      const NodeId machine = groups_->first_on_host(NodeId(i));
      const auto drawn = [&](ClockAspect aspect, int64_t low, int64_t high) {
        const Site site{Stream::clock, static_cast<uint8_t>(aspect), machine.value, 0, 0};
        const uint64_t value = choices_.pick(site, static_cast<uint64_t>(high - low) + 1);
        return from_benign(value, low, high);
      };
      Duration skew{drawn(ClockAspect::skew, config.skew_low.ns, config.skew_high.ns)};
      int64_t drift = drawn(ClockAspect::drift, config.drift_low_ppm, config.drift_high_ppm);
      for (const ClockSetting& setting : config.nodes) {
        if (groups_->first_on_host(setting.node) != machine) continue;
        skew = setting.skew;
        drift = setting.drift_ppm;
      }
      if (NodeId(i) == driver_node(*groups_)) skew.ns = drift = 0;
      clocks_.emplace_back(skew, drift);
      trace_.plain(now_, EventKind::clock, 0, NodeId(i), static_cast<uint64_t>(skew.ns),
                   static_cast<uint64_t>(drift));
    }
  }
  for (const FaultRule& rule : faults_.rules()) {
    if (ByzantineFaults::precedes_start(rule)) apply_rule({rule.id, 0}, kNoNode);
  }
  for (uint32_t i = 0; i < population_.size(); ++i) boot(NodeId(i));
  std::vector<Strike> initial = faults_.initial(choices_);
  std::erase_if(initial, [&](const Strike& due) {
    return ByzantineFaults::precedes_start(faults_.rule(due.id));
  });
  schedule_strikes(initial);
  if (message_faults_) MessageFaults(*this).note_start();
}

Clock& World::clock(NodeId node) {
  if (clocks_.empty()) clocks_.resize(population_.size());
  return clocks_[node.value];
}

void World::boot(NodeId node) {
  Population::Status& status = population_.status(node);
  const bool again = status.incarnation > 0;
  const DiskUnit* unit = disk_of(node);
  status.up = true;
  status.kernel_up = false;
  if (again && !recovered_at_.empty()) {
    recovered_at_[node.value] =
        recovery_fact(node) != nullptr ? Time::max() : now_ + max_down_.recovering_for;
  }
  const uint64_t number = trace_.count();
  trace_.plain(now_, EventKind::start, 0, node, status.incarnation, 0);
  observations_.lifecycle.push_back({node, true, now_, number, status.incarnation});
  if (again && !hosts_program(node))
    observations_.lifecycle.back().restart = simulated_restart(is_damaged(node), engine_rules_);
  platform::stops_at_undefined_behaviour = !engine_rules_.has(quirk::sanitizers_ignored);
  const uint32_t slot = population_.slot(node);
  NodeTable& table = population_.table(node);
  const CtxSource sight = window(node, group(node));
  if (story_) StoryDirector(*this).note_handler();
  handle(node, [&] {
    const Durable& disk = unit != nullptr ? unit->disk.contents() : Durable::none();
    HandlerCall{table, slot, sight}.boot(again ? &disk : nullptr);
    using Cause = HandlerStep::Cause;
    if (watches_steps_) note_step(node, again ? Cause::restart : Cause::start);
  });
  if (hosts_program(node)) program_machines_[node.value].damage.clear();
}

void World::fail(NodeId node, const std::exception& error) {
  if (dynamic_cast<const RunAborted*>(&error) != nullptr) throw;
  if (counts_as_abort(error, engine_rules_)) {
    effects_.clear();
    population_.table(node).abandon(slot(node));
  }
  for (const Effect& effect : effects_.effects) {
    const Payload& what = effect.payload;
    if (what.is<LogLine>() || what.is<FileReport>() || what.is<PowerLoss>()) output(node, effect);
  }
  effects_.clear();
  if (dynamic_cast<const NodeUndecided*>(&error) != nullptr) throw OverBudget(error.what());
  record_failure(*this, node, error, engine_rules_);
  stop(node);
}

void World::stop_timers(NodeId node) {
  for (const TimerSlot& timer : timers_[node.value].slots()) {
    if (timer.pending != TimerSlot::kNone) pool_.release(timer.pending);
  }
  timers_[node.value].clear();
  if (Processors* processors = busy_machine(node)) {
    processors->give_up_all(now_, node);
    follow_plan(*processors);
  }
}

void World::crash(NodeId node) {
  layers_.add(LayerKind::crash, node, {});
  stop(node);
}

// A pause ends with the process that it suspends.
void World::end_process(NodeId node) {
  Population::Status& status = population_.status(node);
  wake(node);
  status.up = false;
  ++status.incarnation;
  if (Leader& leader = leaders_[group(node)]; leader.node == node) leader.node = kNoNode;
  leaders_[group(node)].claims.drop(node);
  stop_timers(node);
  announce_stop(node);
  if (!slowness_.empty()) slowness_[node.value].busy_until = now_;
}

// A program's facts do not follow its writes in this way; it reports what it recovers. A node that
// healing stops never recovers, and its late facts would make goals wait for it.
void World::report_survivors(NodeId node, uint64_t survived) {
  if (hosts_program(node) || faults_.stopped()) return;
  if (engine_rules_.has(quirk::surviving_writes_unreported)) return;
  disk_of(node)->release_facts_up_to(
      survived, [&](Effect& fact, const EffectList& list) { release(node, fact, list); });
}

void World::kill(NodeId node) {
  Population::Status& status = population_.status(node);
  if (!status.up) return;
  if (const DiskUnit* unit = disk_of(node)) report_survivors(node, unit->disk.last_queued());
  end_process(node);
  write_survivors(*this, node, [&] { settle_killed_node(effects_, disk_of(node), now_); });
  observations_.lifecycle.push_back({node, false, now_, trace_.count(), status.incarnation});
  trace_.plain(now_, EventKind::crash, 1, node, 0, 0);
  const CtxSource source = window(node, group(node));
  handle(node, [&] {
    status.kernel_up = HandlerCall{population_.table(node), slot(node), source}.kill();
    settle_killed_node(effects_, disk_of(node), now_);
  });
}

void World::stop(NodeId node) {
  Population::Status& status = population_.status(node);
  const bool was_up = status.up;
  if (!was_up && !has_power(status, disk_of(node))) return;
  status.kernel_up = false;
  Disk::CrashLoss loss;
  if (DiskUnit* unit = disk_of(node)) {
    const uint64_t queued = unit->disk.last_queued();
    write_survivors(*this, node, [&] {
      loss = unit->disk.crash(node, now_, unit->config, choices_, may_damage(node, unit->config));
    });
    report_survivors(node, queued - loss.lost_unsynced);
    if (loss.lost_unsynced + loss.lost_acknowledged == 0) leave_page_cache(*unit);
    loss.lost_unsynced += count_unforced_records(*unit);
    unit->forget();
    if (loss.lost_acknowledged > 0) damaged_[node.value] = 1;
  }
  if (was_up) end_process(node);
  const uint64_t number = trace_.count();
  trace_.plain(now_, EventKind::crash, 0, node, loss.kept,
               loss.lost_unsynced + loss.lost_acknowledged);
  if (was_up) observations_.lifecycle.push_back({node, false, now_, number, status.incarnation});
  const auto disk_fault = [&](DiskFault fault, uint64_t records) {
    note(std::string(enum_name(fault)));
    trace_.plain(now_, EventKind::disk_fault, static_cast<uint8_t>(fault), node, records, 0);
  };
  if (loss.lost_acknowledged > 0) disk_fault(DiskFault::lost_write, loss.lost_acknowledged);
  if (loss.torn) disk_fault(DiskFault::torn_write, 1);
  if (was_up && hosts_program(node)) {
    const CtxSource source = window(node, group(node));
    for (const Effect& order : tell_guest(population_, node, source, GuestAction::kill))
      output(node, order);
  }
}

void World::restart(NodeId node) {
  const Population::Status& status = population_.status(node);
  if (status.up) return;
  layers_.clear(LayerKind::crash, node);
  if (is_in_maintenance(node)) return;
  if (DiskUnit* unit = disk_of(node); unit != nullptr && !read_disk(node, *unit)) {
    schedule_restart(node, kReadRetry);
    return;
  }
  boot(node);
}

// Returns the event's slot. The restart does not happen while a fault keeps the node down.
uint32_t World::schedule_restart(NodeId node, Duration delay) {
  const uint32_t slot = schedule(now_ + delay, PendingKind::restart, node);
  pool_[slot].incarnation = population_.status(node).incarnation;
  return slot;
}

void World::pause(NodeId node) {
  if (is_up(node)) layers_.add(LayerKind::pause, node, {});
  suspend(node);
}

void World::suspend(NodeId node) {
  Population::Status& status = population_.status(node);
  if (!status.up || status.paused) return;
  status.paused = true;
  change_pace(node);
  trace_.plain(now_, EventKind::pause, 0, node, 0, 0);
  if (hosts_program(node)) {
    const CtxSource source = window(node, group(node));
    for (const Effect& order : tell_guest(population_, node, source, GuestAction::pause))
      output(node, order);
  }
}

void World::resume(NodeId node) {
  if (is_paused(node)) trace_.plain(now_, EventKind::resume, 0, node, 0, 0);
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
  layers_.clear(LayerKind::pause, node);
  change_pace(node);
  const auto parked = parked_.find(node.value);
  if (parked == parked_.end()) return;
  for (uint32_t slot : parked->second) {
    if (pool_[slot].kind == PendingKind::none) continue;
    if (pool_[slot].kind == PendingKind::timer) {
      TimerSlot& timer = timers_[node.value][static_cast<uint32_t>(pool_[slot].number)];
      timer.queued_for = now_;
    }
    requeue(slot, now_);
  }
  parked_.erase(parked);
}

const FactType* World::recovery_fact(NodeId node) const {
  const std::vector<const FactType*>& facts = max_down_.recovering_until;
  return group(node) < facts.size() ? facts[group(node)] : nullptr;
}

void World::note_recovery(NodeId node, const Fact& fact) {
  Time& recovered = recovered_at_[node.value];
  if (recovered != Time::max() || fact.type->tag != recovery_fact(node)->tag) return;
  recovered = now_ + max_down_.recovering_for;
}

// Healing stops a damaged server, so it keeps counting unless a fact says that it has recovered.
bool World::is_unavailable(NodeId node) const {
  if (!is_up(node) || is_in_maintenance(node) || is_faulty(node)) return true;
  if (recovered_at_.empty()) return false;
  return recovered_at_[node.value] > now_ || (is_damaged(node) && recovery_fact(node) == nullptr);
}

uint32_t World::room_to_stop(uint16_t group) const {
  if (max_down_.nodes == MaxDown::kUnlimited) return MaxDown::kUnlimited;
  const Group& members = (*groups_)[group];
  const uint32_t servers = members.own_servers();
  uint32_t room = max_down_.nodes;
  if (room == MaxDown::kMinority) room = servers == 0 ? 0 : (servers - 1) / 2;
  for (uint32_t i = 0; i < servers && room > 0; ++i) {
    if (is_unavailable(NodeId(members.first + i))) --room;
  }
  return room;
}

bool World::may_stop(NodeId node) const {
  return !groups_->is_server(node) || is_unavailable(node) || room_to_stop(group(node)) > 0;
}

// Returns the targets of a crash that max_down has room for; a machine crashes whole or not at all.
// Each strike of a rule starts at another target, so that the same ones are not always spared.
std::vector<NodeId> World::within_max_down(const std::vector<NodeId>& nodes, StrikeId id) {
  if (recovered_at_.empty()) return nodes;
  std::vector<uint32_t> room(groups_->size());
  for (uint16_t g = 0; g < groups_->size(); ++g) room[g] = room_to_stop(g);
  std::vector<NodeId> out;
  for (size_t i = 0; i < nodes.size(); ++i) {
    const NodeId first = nodes[(i + id.strike) % nodes.size()];
    if (groups_->first_on_host(first) != first) continue;
    const std::vector<NodeId> machine = groups_->whole_hosts({first});
    const auto counts = [&](NodeId n) { return groups_->is_server(n) && !is_unavailable(n); };
    const auto blocked = [&](NodeId n) { return counts(n) && room[group(n)] == 0; };
    if (std::any_of(machine.begin(), machine.end(), blocked)) {
      limited_rules_.insert(id.rule);
      continue;
    }
    for (const NodeId node : machine) {
      if (counts(node)) --room[group(node)];
      out.push_back(node);
    }
  }
  std::sort(out.begin(), out.end());
  return out;
}

void World::heal(const std::vector<NodeId>& core) {
  faults_.stop();
  if (story_ && story_->is_continued()) StoryDirector(*this).advance();
  layers_.clear();
  for (ProgramMachine& machine : program_machines_) {
    machine.stalls = {.has_healed = true};
    machine.stall_strikes.clear();
  }
  trace_.plain(now_, EventKind::phase, 0, kNoNode, 1, core.size());
  std::vector<NodeId> outside;
  for (uint32_t i = 0; i < population_.size(); ++i) {
    if (std::find(core.begin(), core.end(), NodeId(i)) == core.end()) outside.push_back(NodeId(i));
  }
  network_.cuts().clear(CutMode::drop);
  network_.cuts().clear(CutMode::hold);
  if (message_faults_) MessageFaults(*this).end_all();
  release_held();
  network_.set_config(without_faults(network_.config()));
  if (!outside.empty()) {
    const NodeSet in(population_.size(), core);
    const NodeSet out(population_.size(), outside);
    network_.cuts().add({0, CutMode::drop, in, out});
    network_.cuts().add({0, CutMode::drop, out, in});
  }
  for (NodeId node : outside) {
    const uint64_t event = trace_.count();
    crash(node);
    if (trace_.recording()) trace_.annotate(event, liveness_stop_note());
    ++population_.status(node).incarnation;  // a restart that was under way comes to nothing
  }
  DiskConfig sound;
  sound.latency = disk_config_.latency;
  sound.throughput = disk_config_.throughput;
  for (NodeId node(0); node.value < disk_index_.size(); ++node.value) {
    if (disk_of(node) == nullptr) continue;
    configure_disk(node, sound);
    disk_of(node)->batch.failed = false;  // of the write under way, if there is one
  }
  hasten_messages();
  hasten_disks();
  for (NodeId node : core) {
    end_slowness(node);
    hasten_service(node);
    if (!clocks_.empty()) {
      clocks_[node.value].thaw(now_);
      clocks_[node.value].set_drift(now_, 0);
      hasten_timers(node);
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
    handle(node, [&] { HandlerCall{table, slot(node), source}.begin_liveness_phase(); });
  }
}

}  // namespace ordain
