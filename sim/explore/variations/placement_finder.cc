#include "sim/explore/variations/placement_finder.h"

#include <algorithm>

#include "sim/story/story_progress.h"

namespace ordain::variations {
namespace {

// A handler precedes the next event, and the end of an instant follows them all.
uint64_t order_of_handler(const World& world) { return world.trace().count() * 2; }
uint64_t order_of_event(uint64_t number) { return number * 2 + 1; }
uint64_t order_of_end(NodeId server) { return (uint64_t{1} << 63) + server.value; }

// A story with a "duration" lasts until healing.
bool is_after_story(const World& world) {
  const StoryProgress& story = *world.story();
  const std::optional<Time>& earliest = story.spec->earliest_end;
  return world.has_healed() ||
         (earliest && story.unfinished == 0 && world.now() > std::max(*earliest, story.settled_at));
}

bool is_activity(EventKind kind) {
  return kind == EventKind::start || kind == EventKind::deliver || kind == EventKind::timer ||
         kind == EventKind::write || kind == EventKind::durable || kind == EventKind::send;
}

bool sends_to_itself(const HandlerStep& step) {
  const std::vector<Effect>& effects = step.effects->effects;
  return std::any_of(effects.begin(), effects.end(), [&](const Effect& effect) {
    return effect.kind == EffectKind::send && effect.to == step.node;
  });
}

bool is_drop_of(const TraceEvent& drop, const TraceEvent& send) {
  return drop.kind == EventKind::drop && drop.node == send.peer && drop.peer == send.node &&
         drop.a == send.a;
}

// A program's page cache decides what a crash loses, and no trigger names its handlers.
bool has_programs(const World& world) { return world.groups().subject() != TestSubject::protocol; }

}  // namespace

PlacementFinder::PlacementFinder(std::vector<PlacementKind> kinds, const Variation& earlier)
    : kinds_(std::move(kinds)) {
  if (earlier.empty()) return;
  after_ = earlier.back().point;
  for (const Placement& fault : earlier) {
    if (fault.kind >= PlacementKind::restart && fault.point.time == after_->time)
      crashing_.push_back(fault.node);
  }
}

Steering PlacementFinder::steering() {
  Steering out;
  out.needs_trace = true;
  out.steps = this;
  out.before_step = out.after_steps = [this](World& world) { follow(world); };
  return out;
}

void PlacementFinder::on_step(World& world, const HandlerStep& step) {
  if (has_programs(world)) return;
  const NodeId server = step.node;
  if (is_after_story(world) || !world.groups().is_server(server) || !world.is_up(server)) return;
  const std::string name(step.name());
  const Barrier* unit = world.barrier(server);
  const uint32_t writes = unit != nullptr ? step.writes() : 0;
  for (uint32_t least = 0; least <= writes; ++least) ++matches_[{server, name, least}];
  if (name.empty() || name == "?" || !is_within_max_down(world, server)) return;

  const Placement here{
      {world.now(), order_of_handler(world)}, server, name, matches_[{server, name, 0}]};
  uint64_t unsynced = unit != nullptr ? unit->disk.unsynced() : 0;
  bool is_written_at_once = false;
  if (writes > 0) {
    const DiskConfig disk = world.disk_config(server);
    is_written_at_once = unsynced == 0 && disk.latency.instant() && disk.throughput == 0;
    unsynced += unit->unforced.size() + writes;
  }
  for (uint64_t lost = 0; is_written_at_once && lost <= unsynced; ++lost) {
    // "after_writes" alone can neither keep all writes nor lose an earlier, unforced one.
    const uint32_t kept = writes - static_cast<uint32_t>(std::clamp<uint64_t>(lost, 1, writes));
    Placement fault = here;
    fault.nth = matches_[{server, name, kept + 1}];
    fault.unsynced = unsynced;
    fault.lost = lost;
    fault.after_writes = kept;
    if (kept + lost != writes) fault.disk_crash = disk_crashes_[server] + 1;
    add(std::move(fault), PlacementKind::restart, PlacementKind::crash);
  }
  if (sends_to_itself(step)) add_crashes(here, is_written_at_once ? 0 : unsynced);
}

void PlacementFinder::follow(World& world) {
  if (has_ended_) return;
  ++steps_;
  if (world.now() > instant_) end_instant();
  instant_ = world.now();
  Trace& trace = world.trace();
  has_ended_ = is_after_story(world);
  if (has_ended_) {
    world.observe_steps(nullptr);
    return trace.set_recording(false);
  }
  const std::vector<TraceEvent>& events = trace.events();
  for (size_t i = 0; i < events.size(); ++i) {
    const TraceEvent& event = events[i];
    note_event(world, event);
    if (event.kind != EventKind::send || event.node == event.peer) continue;
    // The links of a program's clients, services and driver are reliable.
    const Groups& nodes = world.groups();
    if (has_programs(world) && !(nodes.is_server(event.node) && nodes.is_server(event.peer)))
      continue;
    if (i + 1 < events.size() && is_drop_of(events[i + 1], event)) continue;
    Placement here{{instant_, order_of_event(event.number)},
                   event.node,
                   std::string(event.payload.name()),
                   event.a,
                   event.peer};
    here.shared_steps = steps_before_latest();
    add(std::move(here), PlacementKind::drop, PlacementKind::late_duplicate);
  }
  trace.forget_events();
  for (auto& [node, state] : active_) {
    const Barrier* unit = world.barrier(node);
    const bool is_client = world.can_die(node);
    state = {world.is_up(node),
             is_client ? leaves_a_client(world, node) : is_within_max_down(world, node),
             unit != nullptr && !has_programs(world) ? unit->disk.unsynced() : 0, is_client};
  }
}

void PlacementFinder::note_event(const World& world, const TraceEvent& event) {
  if (event.kind == EventKind::crash && event.detail == 0) ++disk_crashes_[event.node];
  if (is_activity(event.kind) &&
      (world.groups().is_server(event.node) || world.can_die(event.node)))
    active_.try_emplace(event.node);
}

bool PlacementFinder::is_within_max_down(const World& world, NodeId server) const {
  const auto takes_room = [&](NodeId other) {
    return after_ && world.now() == after_->time && world.group(other) == world.group(server) &&
           !world.is_unavailable(other) && !world.can_die(other);
  };
  const auto taken = std::count_if(crashing_.begin(), crashing_.end(), takes_room);
  return world.is_unavailable(server) ||
         world.room_to_stop(world.group(server)) > static_cast<uint32_t>(taken);
}

bool PlacementFinder::leaves_a_client(const World& world, NodeId client) const {
  const auto is_dying = [&](NodeId other) {
    return world.group(other) == world.group(client) && world.can_die(other) && world.is_up(other);
  };
  const auto dying = std::count_if(crashing_.begin(), crashing_.end(), is_dying);
  return world.running_clients(world.group(client)) > static_cast<uint32_t>(dying) + 1;
}

std::optional<uint64_t> PlacementFinder::steps_before_latest() const {
  return steps_ > 1 ? std::optional(steps_ - 2) : std::nullopt;
}

void PlacementFinder::end_instant() {
  for (const auto& [node, state] : active_) {
    if (!state.is_running) continue;
    Placement here{{instant_, order_of_end(node)}, node};
    here.shared_steps = steps_before_latest();
    if (state.is_client) {
      if (state.may_crash) add(here, PlacementKind::client_death, PlacementKind::client_death);
      continue;
    }
    add(here, PlacementKind::isolate, PlacementKind::pause);
    if (state.may_crash) add_crashes(here, state.unsynced);
  }
  active_.clear();
}

void PlacementFinder::add_crashes(Placement fault, uint64_t unsynced) {
  fault.unsynced = unsynced;
  if (unsynced > 0) fault.disk_crash = disk_crashes_[fault.node] + 1;
  for (; fault.lost <= unsynced; ++fault.lost)
    add(fault, PlacementKind::restart, PlacementKind::crash);
}

void PlacementFinder::add(Placement fault, PlacementKind first, PlacementKind last) {
  if (after_ && fault.point <= *after_) return;
  for (const PlacementKind kind : kinds_) {
    fault.kind = kind;
    if (kind >= first && kind <= last) found_.push_back(fault);
  }
}

}  // namespace ordain::variations
