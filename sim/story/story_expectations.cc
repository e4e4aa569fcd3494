// Matches events with a story's "when", "expect" and "never".
//
// An expectation may count events from before its names had servers, and before it is known which
// of them the entries above require. So the events are recorded, and counted once it has begun.
#include <algorithm>

#include "sim/base/over_budget.h"
#include "sim/base/quirks/stories.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/story/story_director.h"
#include "sim/world/driver_node.h"

namespace ordain {
namespace {

// Returns whether the pattern has "RequestVote", and the type is "request_vote".
bool has_other_spelling(const StoryPattern& pattern, std::string_view type) {
  if (!pattern.trigger.message) return false;
  const auto letters = [](std::string text) {
    std::erase_if(text, [](char c) { return c == '_' || c == '-' || c == ' '; });
    return lower_case(text);
  };
  const std::string& written = pattern.trigger.message->pattern.type;
  return written != type && letters(written) == letters(std::string(type));
}

}  // namespace

bool StoryDirector::counts_from_cause() const {
  return world_.rules().has(quirk::patterns_count_from_cause);
}

// A leader that has been replaced may learn of that much later.
bool StoryDirector::steps_down(const FactEvent& event) const {
  const FactType* type = event.fact.type;
  if (type->meaning.role != kFollowerRole && type != world_.leader_fact(event.group).ends)
    return false;
  const auto elected = progress_.in_office.find(event.speaker);
  return elected != progress_.in_office.end() &&
         elected->second == world_.incarnation(event.speaker);
}

Sighting StoryDirector::sighting(const WorldEvent& event) {
  progress_.latest_event = event.number;
  Sighting out{event.number, world_.now(), event.node, event.peer};
  if (event.fact != nullptr) {
    out.fact = *event.fact;
    out.changes_leadership =
        (event.led_before != event.node.leads || (!event.node.leads && steps_down(out.fact))) &&
        !world_.rules().has(quirk::facts_match_new_role_only);
  }
  if (event.message == nullptr) return out;
  out.message = *event.message;
  out.channel = event.channel;
  out.is_receipt = event.is_receipt;
  out.handlers = world_.messages().delivered + progress_.other_handlers;
  return out;
}

bool StoryDirector::admits(const FaultRule& rule, const Sighting& seen) {
  const uint32_t index = entry_of_rule(rule.id);
  if (rule.id == pattern_rule(index)) {
    const StoryPattern* pattern = bound_pattern(index);
    return pattern != nullptr && pattern->matches(seen, world_.groups());
  }
  const LatePart<StoryPattern>& late = story_.entries[index].when;
  BoundPart<StoryPattern>& when = progress_.entries[index].when;
  bind(late, when, {{rule.id, 0}, seen.node.id});
  if (!when.part && !rule.trigger.needs_arming && !late.has_roles() && story_.is_exact)
    progress_.blind_since.emplace(index, seen.event);
  return when.part && when.part->matches(seen, world_.groups());
}

AwaitedEvents& StoryDirector::awaited() {
  while (progress_.awaited.size() < progress_.entries.size()) {
    const StoryEntry& entry = story_.entries[progress_.awaited.size()];
    progress_.awaited.add(entry, progress_.entries[entry.window.entry].begun > 0);
  }
  progress_.awaited.reach(world_.now());
  return progress_.awaited;
}

bool StoryDirector::may_fire(uint32_t index) const {
  const uint32_t ended = progress_.entries[index].ended;
  if (ended == 0 || !story_.entries[index].when.example) return ended == 0;
  const uint32_t times = world_.rule(story_rule(index)).trigger.times;
  return times == 0 || ended < times;
}

bool StoryDirector::may_match(const LatePart<StoryPattern>& late, const Sighting& seen) const {
  return late.refs.empty() ? late.example->matches(seen, world_.groups())
                           : late.example->has_type_of(seen);
}

// Returns whether one of the type's entries may count the event.
bool StoryDirector::offer(AwaitedEvents::OfType& type, const Sighting& seen) {
  // Only the run reveals the types of a program's messages.
  if (seen.message && !type.nevers.empty() && world_.groups().subject() == TestSubject::workload &&
      has_other_spelling(*type.example, seen.message.name())) {
    for (const uint32_t index : std::exchange(type.nevers, {})) {
      progress_.note(
          index, StoryNote::Kind::missed,
          " checks nothing: the program calls that message " + std::string(seen.message.name()));
    }
  }
  if (!type.example->has_type_of(seen)) return false;
  while (!type.expects.empty() && !may_fire(type.expects.back())) type.expects.pop_back();
  type.expects.empty() ? type.recent.clear() : type.remember(seen);
  for (auto open = type.open.begin(); open != type.open.end();) {
    const uint32_t index = *open++;
    if (may_fire(index)) {
      if (counts(index, seen) && may_match(story_.entries[index].pattern, seen)) return true;
    } else if (progress_.entries[index].ended == progress_.entries[index].begun) {
      type.open.erase(index);
    }
  }
  return false;
}

// The pattern of an ended entry follows its names, so it stays equal to those below it.
void StoryDirector::rebind_ended_patterns(const Sighting& seen) {
  for (uint32_t index = 0; index < progress_.entries.size(); ++index) {
    const LatePart<StoryPattern>& late = story_.entries[index].pattern;
    if (!late.refs.empty() && progress_.entries[index].ended > 0 && late.example->has_type_of(seen))
      bound_pattern(index);
  }
}

void StoryDirector::record(Sighting seen) {
  constexpr size_t kMostSightings = 1'000'000;
  if (counts_from_cause()) return;
  if (const FactType* type = seen.fact.fact.type) {
    if (steps_down(seen.fact)) progress_.in_office.erase(seen.node.id);
    if (type->tag == world_.leader_fact(seen.fact.group).tag)
      progress_.in_office[seen.node.id] = world_.incarnation(seen.node.id);
  }
  if (progress_.names_vary && seen.peer.id != seen.node.id) rebind_ended_patterns(seen);
  bool is_needed = false;
  for (AwaitedEvents::OfType& type : awaited().types()) is_needed = offer(type, seen) || is_needed;
  for (const auto& blind : progress_.blind_since)
    is_needed = is_needed || may_match(story_.entries[blind.first].when, seen);
  if (!is_needed) return;
  if (progress_.sightings.size() == kMostSightings)
    throw OverBudget("more than a million events matched the story's patterns");
  progress_.sightings.push_back(std::move(seen));
  for (Firing& firing : progress_.firings) {
    const StoryEntry& entry = story_.entries[firing.index()];
    if (!entry.has_pattern() || entry.has_state() || !firing.has_begun || firing.has_alarm)
      continue;
    firing.has_alarm = finds_match(firing.index());
    if (firing.has_alarm) world_.set_alarm(world_.now());
  }
}

// An entry cannot react to an event that has passed.
void StoryDirector::check_blind_triggers() {
  std::erase_if(progress_.blind_since, [&](const std::pair<const uint32_t, uint64_t>& blind) {
    BoundPart<StoryPattern>& when = progress_.entries[blind.first].when;
    bind(story_.entries[blind.first].when, when, {{story_rule(blind.first), 0}});
    if (!when.part) return false;
    for (const Sighting& seen : progress_.sightings) {
      if (seen.event < blind.second || seen.peer.id == seen.node.id) continue;
      if (!when.part->matches(seen, world_.groups())) continue;
      progress_.note(blind.first, StoryNote::Kind::missed,
                     " missed its \"when\" at " + format_seconds(seen.time.ns) +
                         ", because a name in it had no server yet");
      break;
    }
    return true;
  });
}

// Returns null while a name or role has no server. A role keeps the server that it first chooses.
const StoryPattern* StoryDirector::bound_pattern(uint32_t index) {
  const LatePart<StoryPattern>& late = story_.entries[index].pattern;
  BoundPart<StoryPattern>& bound = progress_.entries[index].pattern;
  if (!late.has_roles()) bind(late, bound, {});
  for (const Firing& firing : progress_.firings) {
    if (bound.part) break;
    if (firing.index() == index) bind(late, bound, firing);
  }
  return bound.part.get();
}

bool StoryDirector::finds_match(uint32_t index) {
  const StoryEntry& entry = story_.entries[index];
  StoryProgress::Entry& state = progress_.entries[index];
  SIM_ASSERT(entry.has_pattern() && state.begun > 0);
  if (!entry.has_state() && counts_from_cause()) return state.match.has_value();
  // Other entries begin in steps of their own, which change no state.
  const std::pair moment(world_.now(), world_.trace().count() + progress_.other_handlers);
  if (state.pattern.part && state.state_missed_at == moment) return false;
  if (bound_pattern(index) == nullptr) return false;
  if (entry.has_state()) {
    if (const NodeId node = node_in_state(index); node.valid()) state.match = here(node);
    if (!state.match && entry.pattern.refs.empty()) state.state_missed_at = moment;
  } else if (state.scanned < progress_.sightings.size()) {
    for (const AwaitedEvents::OfType& type : awaited().types()) {
      for (const uint32_t above : type.open) {
        if (above >= index) break;
        const StoryProgress::Entry& its = progress_.entries[above];
        const bool is_over = its.ended > 0 && its.ended == its.begun;
        if (story_.entries[above].kind == StoryEntry::Kind::expect && !is_over) scan(above);
      }
    }
    scan(index);
  }
  if (state.match) note_servers(index, {state.match->node});
  return state.match.has_value();
}

// Skips the sightings before the entry's window, and those that a copy above it has used up.
size_t StoryDirector::first_candidate(uint32_t index) const {
  const std::vector<Sighting>& all = progress_.sightings;
  const auto first = std::partition_point(
      all.begin(), all.end(), [&](const Sighting& seen) { return !counts(index, seen); });
  const auto out = static_cast<size_t>(first - all.begin());
  const uint32_t copy = progress_.awaited.previous_copy(index);
  if (first == all.end() || !counts(copy, *first)) return out;
  return std::max(out, progress_.entries[copy].scanned);
}

// Counts the new sightings up to the entry's last match. Requires that those above have done so.
void StoryDirector::scan(uint32_t index) {
  const StoryPattern* pattern = bound_pattern(index);
  if (pattern == nullptr) return;
  const StoryEntry& entry = story_.entries[index];
  StoryProgress::Entry& state = progress_.entries[index];
  const bool is_expect = entry.kind == StoryEntry::Kind::expect;
  const auto takes_precedence = [&](uint32_t other) {
    if (other >= index) return false;
    if (!is_expect) return !pattern->has_nth;
    const StoryPattern* its = progress_.entries[other].pattern.part.get();
    return its != nullptr && its->normal_form == pattern->normal_form &&
           story_.entries[other].window.since == entry.window.since;
  };
  if (state.scanned == 0) state.scanned = first_candidate(index);
  for (; state.scanned < progress_.sightings.size(); ++state.scanned) {
    Sighting& seen = progress_.sightings[state.scanned];
    if (!counts(index, seen) || !pattern->matches(seen, world_.groups()) ||
        std::any_of(seen.required_by.begin(), seen.required_by.end(), takes_precedence))
      continue;
    if (state.counted == 0 || !seen.is_same_broadcast(progress_.sightings[state.last_counted])) {
      if (state.match) return;
      state.last_counted = state.scanned;
      const NodeId node =
          seen.message ? seen.node.id : targeted_reporter(world_.groups(), seen.fact);
      if (++state.counted == pattern->trigger.nth)
        state.match = Match{seen.time, seen.event, node.valid() ? node : seen.node.id};
    }
    if (is_expect) seen.required_by.push_back(index);
  }
}

// The answer does not change later, because each bound is the number of an event still to come.
bool StoryDirector::counts(uint32_t index, const Sighting& seen) const {
  const CountingWindow& window = story_.entries[index].window;
  if (window.since.empty() && seen.event >= progress_.entries[index].after_begin) return true;
  switch (window.from) {
    case CountingWindow::From::time:
      return seen.time >= window.time;
    case CountingWindow::From::trigger:
      return seen.event >= progress_.entries[window.entry].after_trigger;
    case CountingWindow::From::begin:
      return seen.event >= progress_.entries[window.entry].after_begin;
    case CountingWindow::From::end:
      return seen.event >= progress_.entries[window.entry].after_end;
  }
  return false;
}

}  // namespace ordain
