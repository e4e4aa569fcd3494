// Matches events and states with a story's "when", "expect" and "never".
//
// An expectation may count events from before its names had servers, and before it is known which
// of them the entries above require. So the events are recorded, and counted once it has begun.
#include <algorithm>

#include "sim/base/over_budget.h"
#include "sim/base/quirks/stories.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/story/state_condition.h"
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

void StoryDirector::record(Sighting seen) {
  constexpr size_t kMostSightings = 1'000'000;
  if (counts_from_cause()) return;
  if (const FactType* type = seen.fact.fact.type) {
    if (steps_down(seen.fact)) progress_.in_office.erase(seen.node.id);
    if (type->tag == world_.leader_fact(seen.fact.group).tag)
      progress_.in_office[seen.node.id] = world_.incarnation(seen.node.id);
  }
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

// Returns a node that has the entry's state. With "same", only nodes that agree count together.
NodeId StoryDirector::node_in_state(uint32_t index) const {
  const StoryPattern& pattern = *progress_.entries[index].pattern.part;
  const StateCondition& state = *pattern.state;
  if (!state.compares_nodes()) {
    return node_in_state(pattern, story_.entries[index].kind == StoryEntry::Kind::expect,
                         [&](NodeId node) { return state.holds(world_, node); });
  }
  std::map<std::string, std::set<NodeId>> by_values;
  for (NodeId node(0); node.value < world_.size(); ++node.value) {
    if (world_.is_up(node) && world_.roles(node).is_among(pattern.node) &&
        state.applies_to(world_, node) && state.holds(world_, node))
      by_values[state.shared(world_, node)].insert(node);
  }
  for (const auto& agreeing : by_values) {
    const NodeId out =
        node_in_state(pattern, true, [&](NodeId node) { return agreeing.second.contains(node); });
    if (out.valid()) return out;
  }
  return kNoNode;
}

// With `needs_all`, the pattern's other nodes must have the state too.
NodeId StoryDirector::node_in_state(const StoryPattern& pattern, bool needs_all,
                                    const std::function<bool(NodeId)>& holds) const {
  NodeId out;
  for (const Target& target : pattern.node) {
    const bool needs_each = needs_all && selection_of(target.kind) != Selects::sample;
    std::vector<NodeId> found;
    size_t members = 0;
    for (NodeId node(0); node.value < world_.size(); ++node.value) {
      if (!world_.roles(node).is(target)) continue;
      const bool applies = pattern.state->applies_to(world_, node);
      const bool has_state = applies && world_.is_up(node);
      if (applies) ++members;
      if (has_state && holds(node)) {
        found.push_back(node);
      } else if (needs_each && (has_state || target.kind == TargetKind::nodes)) {
        return kNoNode;
      }
    }
    const bool is_met = found.size() > (target.kind == TargetKind::majority ? members / 2 : 0);
    if (needs_all && !is_met) return kNoNode;
    if (is_met && !out.valid()) out = found.front();
  }
  return out;
}

// Describes the nodes that contradict the entry.
std::string StoryDirector::actual_states(uint32_t index) const {
  constexpr size_t kMostShown = 5;
  const StoryPattern& pattern = *progress_.entries[index].pattern.part;
  const bool is_expect = story_.entries[index].kind == StoryEntry::Kind::expect;
  std::vector<std::string> out;
  for (NodeId node(0); node.value < world_.size() && out.size() < kMostShown; ++node.value) {
    if (!world_.roles(node).is_among(pattern.node) || !pattern.state->applies_to(world_, node))
      continue;
    const std::string subject = world_.groups().name(node);
    if (!world_.is_up(node)) {
      if (is_expect) out.push_back(subject + " is down");
    } else if (pattern.state->compares_nodes() || pattern.state->holds(world_, node) != is_expect) {
      out.push_back(subject + " has " + pattern.state->actual(world_, node));
    }
  }
  return out.empty() ? "no server has the role that it names" : join(out, "; ");
}

std::string StoryDirector::window_text(uint32_t index) const {
  const CountingWindow& window = story_.entries[index].window;
  if (window.from == CountingWindow::From::time)
    return window.time == Time{} ? "the start" : format_duration({window.time.ns});
  if (window.from == CountingWindow::From::trigger) return R"(its "when")";
  if (window.entry == index) return R"(the end of its "after")";
  return (window.from == CountingWindow::From::end ? "the end of " : "") +
         story_.entries[window.entry].label();
}

// Describes the event of the entry's type that misses the fewest conditions. Among equals it is the
// last before the window, or else the first in it.
std::string StoryDirector::nearest_event(uint32_t index) const {
  constexpr size_t kLongest = 300;
  const StoryProgress::Entry& state = progress_.entries[index];
  const StoryPattern& pattern = *state.pattern.part;
  const std::vector<Sighting>& recent = progress_.awaited.type_of(index).recent;
  if (recent.empty()) return "; the run has no event of that type so far";
  const Sighting* nearest = nullptr;
  std::vector<std::string> reasons;
  for (const Sighting& seen : recent) {
    std::vector<std::string> unmet = pattern.unmet(seen, world_.groups());
    const bool is_early = !counts(index, seen);
    if (is_early) {
      unmet.emplace_back(unmet.empty() ? R"(it is too early; "since": "start" counts it)"
                                       : "it is too early");
    } else if (unmet.empty()) {
      if (state.counted > 0) continue;
      unmet.emplace_back("an equal expect above requires it");
    }
    if (nearest == nullptr || unmet.size() < reasons.size() + (is_early ? 1 : 0)) {
      nearest = &seen;
      reasons = std::move(unmet);
    }
    if (!is_early && reasons.size() == 1) break;
  }
  std::string out;
  if (state.counted > 0)
    out = "; only " + std::to_string(state.counted) + " of " + std::to_string(pattern.trigger.nth) +
          " matched";
  if (nearest == nullptr) return out;
  out += "; the nearest event is from " + world_.groups().name(nearest->sender().id);
  if (nearest->message) out += " to " + world_.groups().name(nearest->receiver().id);
  return out + " at " + format_seconds(nearest->time.ns) + ", but " +
         shortened(join(reasons, ", and "), kLongest);
}

void StoryDirector::end_pattern(uint32_t index) {
  const StoryEntry& entry = story_.entries[index];
  const StoryProgress::Entry& state = progress_.entries[index];
  const bool is_empty = entry.kind == StoryEntry::Kind::never &&
                        !counts(index, {world_.trace().count(), world_.now()});
  if ((!state.pattern.part || is_empty) && (entry.has_state() || !counts_from_cause())) {
    narrate(index, kNoNode, entry.text + " -> not checked");
    const std::string reason =
        is_empty ? R"(the entry of its "since" had not begun)" : state.pattern.problem;
    return progress_.note(index, StoryNote::Kind::missed, " was not checked: " + reason);
  }
  const auto seen_at = [&](const Match& match) {
    return "at " + world_.groups().name(match.node) +
           (match.time < world_.now() ? " at " + format_seconds(match.time.ns) : "");
  };
  const bool is_met = state.match.has_value() == (entry.kind == StoryEntry::Kind::expect);
  std::string text = state.match ? "seen " + seen_at(*state.match)
                                 : "not seen within " + format_duration(entry.length);
  narrate(index, kNoNode, entry.text + " -> " + text + (is_met ? ", as expected" : ""));
  text += entry.has_state() ? ": " + actual_states(index) : ", counting from " + window_text(index);
  if (const auto& earlier = state.match_since_cause; earlier && !state.match) {
    std::string ignored = "the match " + seen_at(*earlier) + " does not count, because ";
    if (entry.pattern.example->trigger.nth > 1) {
      ignored =
          "earlier matches would complete it " + seen_at(*earlier) + R"(; "since" counts them)";
    } else if (!counts(index, {earlier->event, earlier->time})) {
      ignored += R"(it is too early; "since": "start" counts it)";
    } else if (is_met) {
      ignored += R"(an expect above requires it; "nth": 1 counts it, and "since" earlier ones)";
    } else {
      ignored += R"(an equal expect above requires it; with another "since", both may)";
    }
    text += "; " + ignored;
    if (is_met) progress_.note(index, StoryNote::Kind::ignored_event, " holds, but " + ignored);
  } else if (!state.match && !entry.has_state() && !is_met && may_fire(index) &&
             !counts_from_cause()) {
    text += nearest_event(index);
  } else if (state.match && !entry.has_state() && state.match->event < state.after_begin) {
    text += R"(; "since" chooses another beginning)";
  }
  const bool is_simultaneous = is_met && state.match && !entry.follows &&
                               !state.match_since_cause && entry.window.since.empty() &&
                               state.match->time == entry.window.time && !entry.has_state() &&
                               state.match->event < state.after_begin;
  if (is_simultaneous) {
    progress_.note(index, StoryNote::Kind::ignored_event,
                   " holds by an earlier match of its own instant, " + seen_at(*state.match) +
                       R"(; "since" counts from an entry instead)");
  }
  if (is_met) return progress_.note(index, StoryNote::Kind::held);
  Match at = state.match.value_or(here(kNoNode));
  if (at.time == world_.now()) at = here(at.node);
  fail(index, {text, premises_of(story_, index), at});
}

}  // namespace ordain
