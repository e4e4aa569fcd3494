#include "sim/scenario/story/early_entries.h"

#include <set>

#include "sim/base/strings.h"
#include "sim/scenario/story/program_actions.h"
#include "sim/scenario/story/story_reader.h"

namespace ordain {
namespace early_entries {
namespace {

// A role or a name has no server before the run, and is left out.
std::vector<NodeId> named_subjects(const ActionCall& call) {
  std::vector<NodeId> out = call.subject.valid() ? std::vector{call.subject} : call.subjects;
  std::erase_if(out, is_placeholder);
  return out;
}

// An entry that expects its action to fail has a reason to address the server.
bool addresses(const StoryEntry& entry, NodeId server) {
  if (entry.kind == StoryEntry::Kind::action) {
    if (entry.expected && entry.expected->status != entry.success) return false;
    return entry.call.to == server || is_listed(server, named_subjects(entry.call));
  }
  if (entry.kind != StoryEntry::Kind::fault || !entry.fault.refs.empty()) return false;
  if (const auto* partition = entry.fault.example->action.as<faults::Partition>()) {
    for (const std::vector<NodeId>& side : partition->groups) {
      if (is_listed(server, side)) return true;
    }
  }
  const Target* target = entry.fault.example->action.target();
  return target != nullptr && target->kind == TargetKind::nodes && is_listed(server, target->nodes);
}

std::optional<Duration> written_time(const At& events, size_t index) {
  const Value* at = events.value.items[index].find("at");
  return at != nullptr ? parse_duration(at->text) : std::nullopt;
}

// Returns the first entry that addresses the server, of those that surely begin before `joins`.
std::optional<size_t> first_early(const At& events, const StorySpec& story, size_t joins,
                                  NodeId server) {
  size_t first = joins;  // of the entries that lead to it, each beginning after the one above
  while (first > 0 && story.entries[first].follows) --first;
  const std::optional<Duration> earliest = written_time(events, first);
  for (size_t i = 0; i < story.written(); ++i) {
    const std::optional<Duration> time = written_time(events, i);
    const bool precedes = (i >= first && i < joins) || (time && earliest && *time < *earliest);
    if (precedes && addresses(story.entries[i], server)) return i;
  }
  return std::nullopt;
}

}  // namespace
}  // namespace early_entries

void warn_of_early_entries(const At& events, const StorySpec& story, const Protocol& protocol,
                           const ClusterPlan& plan, Reading& reading) {
  // The cluster of a playground does not depend on its entries.
  if (story.is_playground || reading.nodes().size() > 1) return;
  const ActionList actions = actions_of(protocol, plan);
  std::set<NodeId> joined;
  for (size_t i = 0; i < story.written(); ++i) {
    const StoryEntry& entry = story.entries[i];
    if (entry.kind != StoryEntry::Kind::action) continue;
    const ActionSpec* action = action_in(events.value.items[i], actions);
    if (action == nullptr || action->starts_outside == nullptr) continue;
    for (const NodeId server : early_entries::named_subjects(entry.call)) {
      if (!joined.insert(server).second || !action->starts_outside(plan, server)) continue;
      const std::optional<size_t> early = early_entries::first_early(events, story, i, server);
      if (!early) continue;
      reading.warn(events.element(*early),
                   reading.nodes().name(server) + " has not joined yet: it starts outside the " +
                       "cluster, and " + entry.label() + " adds it",
                   "choose another server, or move this entry after that one");
    }
  }
}

}  // namespace ordain
