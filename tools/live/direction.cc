// What a simulated world decides about faults, done to real processes.
#include <signal.h>

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <utility>

#include "tools/live/journal.h"
#include "tools/live/stage.h"

namespace ordain::live {
namespace {

constexpr auto kTick = std::chrono::milliseconds(1);

bool concerns_links(const TraceEvent& event) {
  switch (event.kind) {
    case EventKind::partition:
    case EventKind::heal:
    case EventKind::release:
    case EventKind::link:
    case EventKind::phase:
      return true;
    case EventKind::hold:
      return event.detail == 1;  // of links, not of a message
    default:
      return false;
  }
}

Slowness slowness_of(const TraceEvent& event) {
  constexpr uint32_t kFull = 1'000'000;
  return {Duration{static_cast<int64_t>(event.a)},
          {event.b == 0 ? kFull : static_cast<uint32_t>(event.b), kFull}};
}

}  // namespace

// The simulated world keeps in step with the clock. At the scenario's end it heals, as it would in
// a simulated run; from then on nothing strikes any more.
void Stage::direct(Time until) {
  World& world = director_.world();
  const Time end{scenario_.duration.ns};
  while (world.step(healing_ ? until : std::min(until, end))) world.observations().clear();
  if (until < end || std::exchange(healing_, true)) return;
  director_.step();
}

void Stage::tick() {
  const Time until = now();
  direct(until);
  Trace& trace = director_.world().trace();
  bool links = false;
  for (const TraceEvent& event : trace.events()) {
    act(event);
    links = links || concerns_links(event);
  }
  trace.forget_events();
  if (links) change_links();
  judge_.reached(kNoNode, until);
  advance_paused_nodes(until);
  judge_.settle();
  if (options_.audience.now) options_.audience.now(judge_.settled());
  next_tick_.expires_after(kTick);
  next_tick_.async_wait([this](boost::system::error_code) { tick(); });
}

// A stopped process cannot report its clock, and the other nodes' events must not wait for it.
void Stage::advance_paused_nodes(Time until) {
  for (NodeId node(0); node.value < actors_.size(); ++node.value) {
    const auto& process = actors_[node.value].process;
    if (director_.world().is_paused(node) && process && process->is_stopped_and_drained())
      judge_.reached(node, until);
  }
}

// What a fault makes of a node's disk, which nobody writes to in the simulated world.
void Stage::set_disk(NodeId node, DiskConfig faults) {
  Actor& actor = actors_[node.value];
  const bool forgets = !faults.lying.zero() || !faults.bit_rot.zero();
  if (forgets && !may_forget(node)) faults.lying = faults.bit_rot = {};
  actor.disk_faults = faults;
  order(node, faults);
}

// Within the budget of its group. One that may lose what it acknowledged counts from then on: when
// it does so, nobody is asked.
bool Stage::may_forget(NodeId node) {
  const Group& group = cast_.groups[director_.world().group(node)];
  uint32_t others = 0;
  for (NodeId other(0); other.value < actors_.size(); ++other.value)
    others += other != node && group.has(other) && actors_[other.value].forgets ? 1 : 0;
  const uint32_t budget = disk_config_.budget;
  if (others >= (budget == DiskConfig::kMinority ? (group.servers - 1) / 2 : budget)) return false;
  return actors_[node.value].forgets = true;
}

void Stage::act(const TraceEvent& event) {
  Actor* actor = event.node.valid() ? &actors_[event.node.value] : nullptr;
  switch (event.kind) {
    case EventKind::start:
      if (event.a > 0) restart(event.node);
      return;
    case EventKind::crash:
      actor->stop_note = event.note;
      return kill(event.node);
    case EventKind::pause:
    case EventKind::resume:
      if (actor->process)
        actor->process->signal(event.kind == EventKind::pause ? SIGSTOP : SIGCONT);
      break;
    case EventKind::clock: {
      auto change = static_cast<ClockChange>(event.detail);
      const bool frozen = actor->clock && actor->clock->change == ClockChange::freeze;
      if (frozen && change != ClockChange::thaw) change = ClockChange::freeze;
      actor->clock = ClockFault{event.time, change, static_cast<int64_t>(event.a),
                                static_cast<int64_t>(event.b)};
      order(event.node, *actor->clock);
      break;
    }
    case EventKind::slow:
      actor->slowness = slowness_of(event);
      order(event.node, *actor->slowness);
      break;
    case EventKind::disk_fault:  // changed, wiped, or unreadable for now: nobody writes there
      if (event.detail == static_cast<uint8_t>(DiskFault::read_error)) break;
      if (event.detail >= static_cast<uint8_t>(DiskFault::changed)) {
        set_disk(event.node, director_.world().disk_config(event.node));
        break;
      }
      std::filesystem::remove(journal_path(options_.folder, cast_.groups.name(event.node)));
      actor->disk = DiskState::wiped;
      break;
    case EventKind::phase:
      judge_.set_core(core());
      repair_machines(event.time);
      break;
    default:
      if (!concerns_links(event)) return;
  }
  judge_.hear(event);
}

// Healing leaves no clock standing, no machine slow and no disk broken, and says so of none.
void Stage::repair_machines(Time at) {
  for (NodeId node(0); node.value < actors_.size(); ++node.value) {
    Actor& actor = actors_[node.value];
    const auto repair = [&](auto& fault, const auto& repaired) {
      if (!fault) return;
      fault = repaired;
      order(node, repaired);
    };
    const int64_t offset = director_.world().local_time(node).ns - director_.world().now().ns;
    repair(actor.clock, ClockFault{at, ClockChange::thaw, offset, 0});
    repair(actor.slowness, Slowness());
    DiskConfig sound;
    sound.latency = disk_config_.latency;
    sound.throughput = disk_config_.throughput;
    set_disk(node, sound);
  }
}

// Healing has crashed everybody else for good.
std::vector<NodeId> Stage::core() const {
  std::vector<NodeId> out;
  for (NodeId node(0); node.value < actors_.size(); ++node.value) {
    if (director_.world().is_up(node)) out.push_back(node);
  }
  return out;
}

void Stage::kill(NodeId node) {
  Actor& actor = actors_[node.value];
  actor.wanted = false;
  if (!actor.process) return;
  actor.killed = true;
  actor.process->signal(SIGKILL);
}

void Stage::restart(NodeId node) {
  Actor& actor = actors_[node.value];
  actor.wanted = true;
  if (!actor.process) launch(node);
}

}  // namespace ordain::live
