// Records how much of the cluster an `expect` or `never` has watched.
#include <algorithm>

#include "sim/base/strings.h"
#include "sim/story/account.h"
#include "sim/story/state_condition.h"
#include "sim/world/world.h"

namespace ordain {
namespace {

Time window_start(const StoryProgress& progress, uint32_t index) {
  using From = CountingWindow::From;
  const StoryEntry& entry = progress.spec->entries[index];
  const Time own = progress.entries[index].begun_at;
  if (entry.has_state()) return own;
  const CountingWindow& window = entry.window;
  const StoryProgress::Entry& anchor = progress.entries[window.entry];
  Time out = window.time;
  if (window.from == From::trigger) out = anchor.triggered_at;
  if (window.from == From::begin) out = anchor.begun_at;
  if (window.from == From::end) out = anchor.ended_at;
  return window.since.empty() ? std::min(out, own) : out;
}

enum class Watch : uint8_t { no, among_others, by_name };

// Roles change, so a role stands for every server.
Watch watch_of(const std::vector<Target>& targets, const World& world, NodeId node) {
  const NodeRoles roles{node, world.group(node), world.groups().is_server(node)};
  Watch out = targets.empty() && roles.is_server ? Watch::among_others : Watch::no;
  for (Target target : targets) {
    const bool names = target.kind == TargetKind::nodes || target.kind == TargetKind::all;
    if (!names && target.kind != TargetKind::any_client) target.kind = TargetKind::all;
    if (roles.is(target)) out = std::max(out, names ? Watch::by_name : Watch::among_others);
  }
  return out;
}

Watch watch_of(const StoryPattern& pattern, const World& world, NodeId node) {
  const Watch by_node = watch_of(pattern.node, world, node);
  if (!pattern.trigger.message) return by_node;
  const auto& end = pattern.trigger.message->at_receiver ? pattern.to : pattern.from;
  if (end.empty() || (by_node == Watch::no && !pattern.node.empty())) return by_node;
  const Watch by_end = watch_of(end, world, node);
  return by_end == Watch::no ? by_end : std::max(by_node, by_end);
}

bool is_paused_since(const World& world, NodeId node, Time from) {
  const auto pauses_later = [&](const StruckFault& fault) {
    return fault.time > from && fault.action.as<faults::Pause>() != nullptr &&
           fault.affected_nodes > 0 && is_listed(node, fault.nodes);
  };
  return world.is_paused(node) &&
         std::none_of(world.struck().begin(), world.struck().end(), pauses_later);
}

bool lacks_pause(const StoryPattern& pattern, const World& world) {
  const auto is_pause = [](const StruckFault& fault) {
    return fault.action.as<faults::Pause>() != nullptr && fault.affected_nodes > 0;
  };
  return pattern.node.size() == 1 && pattern.node.front().kind == TargetKind::paused &&
         std::none_of(world.struck().begin(), world.struck().end(), is_pause);
}

bool lacks_majority(const StoryPattern& pattern, const World& world,
                    const std::vector<NodeId>& watched) {
  if (pattern.node.size() != 1 || pattern.node.front().kind != TargetKind::majority) return false;
  int margin = 0;
  for (const NodeId node : world.groups().servers()) {
    if (world.roles(node).is_among(pattern.node) && pattern.state->applies_to(world, node))
      margin += is_listed(node, watched) ? 1 : -1;
  }
  return margin <= 0;
}

}  // namespace

void note_outages(const World& world, StoryProgress& progress) {
  for (NodeId node(0); node.value < world.size(); ++node.value) {
    if (!world.is_up(node))
      progress.down_since.try_emplace({node, world.incarnation(node)}, world.now());
  }
}

bool lacks_servers_to_compare(const World& world, const StoryPattern& pattern) {
  if (!pattern.state || !pattern.state->compares_nodes()) return false;
  size_t servers = 0;
  for (NodeId node(0); node.value < world.size(); ++node.value) {
    if (world.is_up(node) && world.roles(node).is_among(pattern.node) &&
        pattern.state->applies_to(world, node))
      ++servers;
  }
  return servers < 2;
}

void note_coverage(const World& world, uint32_t index, StoryProgress& progress) {
  const StoryEntry& entry = progress.spec->entries[index];
  StoryProgress::Entry& state = progress.entries[index];
  if (!state.pattern.part) return;
  StoryProgress::Coverage out{window_start(progress, index)};
  const bool is_never = entry.kind == StoryEntry::Kind::never;
  const auto was_down = [&](NodeId node) {
    if (world.is_up(node)) return false;
    if (!is_never && entry.has_state()) return true;
    const auto outage = progress.down_since.find({node, world.incarnation(node)});
    return outage != progress.down_since.end() && outage->second <= out.from;
  };
  for (NodeId node(0); node.value < world.size(); ++node.value) {
    const Watch watch = watch_of(*state.pattern.part, world, node);
    if (watch == Watch::no) continue;
    const bool was_paused =
        is_never && !entry.has_state() && is_paused_since(world, node, out.from);
    out.has_paused |= was_paused;
    if (!was_paused && !was_down(node)) {
      out.watched.push_back(node);
    } else if (watch == Watch::by_name && (is_never || entry.has_state())) {
      out.down.push_back(node);
    }
  }
  out.lacks_majority =
      is_never && entry.has_state() && lacks_majority(*state.pattern.part, world, out.watched);
  out.lacks_pause = is_never && lacks_pause(*state.pattern.part, world);
  out.precedes_story = is_never && !progress.has_acted;
  out.compares_nothing =
      lacks_servers_to_compare(world, *state.pattern.part) && (!is_never || out.watched.size() < 2);
  out.has_messages = world.messages().sent > 0;
  state.coverage = std::move(out);
}

}  // namespace ordain
