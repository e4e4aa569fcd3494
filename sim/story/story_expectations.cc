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

// Returns whether the entry forbids "RequestVote", and the type is "request_vote".
bool forbids_other_spelling(const StoryEntry& entry, std::string_view type) {
  const StoryPattern* pattern = entry.pattern.example.get();
  if (entry.kind != StoryEntry::Kind::never || pattern == nullptr || !pattern->trigger.message)
    return false;
  const auto letters = [](std::string text) {
    std::erase_if(text, [](char c) { return c == '_' || c == '-' || c == ' '; });
    return lower_case(text);
  };
  const std::string& written = pattern->trigger.message->pattern.type;
  return written != type && letters(written) == letters(std::string(type));
}

}  // namespace

bool StoryDirector::counts_from_cause() const {
  return world_.rules().has(quirk::patterns_count_from_cause);
}

Sighting StoryDirector::sighting(const WorldEvent& event) {
  progress_.latest_event = event.number;
  Sighting out{event.number, world_.now(), event.node, event.peer};
  if (event.fact != nullptr) out.fact = *event.fact;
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

void StoryDirector::record(Sighting seen) {
  constexpr size_t kMostSightings = 1'000'000;
  if (counts_from_cause()) return;
  const auto may_match = [&](const LatePart<StoryPattern>& late) {
    return late.example && (late.refs.empty() ? late.example->matches(seen, world_.groups())
                                              : late.example->has_type_of(seen));
  };
  // Only the run reveals the types of a program's messages.
  const bool is_of_program = seen.message && world_.groups().subject() == TestSubject::workload;
  for (uint32_t i = 0; is_of_program && i < progress_.entries.size(); ++i) {
    if (!forbids_other_spelling(story_.entries[i], seen.message.name())) continue;
    progress_.note(
        i, StoryNote::Kind::missed,
        " checks nothing: the program calls that message " + std::string(seen.message.name()));
  }
  bool is_needed = false;
  for (uint32_t i = 0; i < progress_.entries.size() && !is_needed; ++i) {
    const StoryEntry& entry = story_.entries[i];
    if (!entry.has_pattern() && !progress_.blind_since.contains(i)) continue;
    const auto may_fire = [&] {
      if (!entry.when.example) return progress_.entries[i].ended == 0;
      const uint32_t times = world_.rule(story_rule(i)).trigger.times;
      return times == 0 || progress_.entries[i].ended < times;
    };
    is_needed = (may_fire() && counts(i, seen) && may_match(entry.pattern)) ||
                (progress_.blind_since.contains(i) && may_match(entry.when));
  }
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
  if (bound_pattern(index) == nullptr) return false;
  if (entry.has_state()) {
    if (const NodeId node = node_in_state(index); node.valid()) state.match = here(node);
  } else if (state.scanned < progress_.sightings.size()) {
    for (uint32_t i = 0; i < index; ++i) {
      const StoryEntry& above = story_.entries[i];
      const StoryProgress::Entry& its = progress_.entries[i];
      const bool is_over = its.ended > 0 && its.ended == its.begun;
      if (above.kind == StoryEntry::Kind::expect && !above.has_state() && !is_over) scan(i);
    }
    scan(index);
  }
  if (state.match) note_servers(index, {state.match->node});
  return state.match.has_value();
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

// Returns a node that has the entry's state. An `expect` also requires it of its other nodes.
NodeId StoryDirector::node_in_state(uint32_t index) const {
  const StoryPattern& pattern = *progress_.entries[index].pattern.part;
  const bool is_expect = story_.entries[index].kind == StoryEntry::Kind::expect;
  NodeId out;
  for (const Target& target : pattern.node) {
    const bool needs_each = is_expect && selection_of(target.kind) != Selects::sample;
    std::vector<NodeId> found;
    size_t members = 0;
    for (NodeId node(0); node.value < world_.size(); ++node.value) {
      if (!world_.roles(node).is(target)) continue;
      const bool applies = pattern.state->applies_to(world_, node);
      const bool has_state = applies && world_.is_up(node);
      if (applies) ++members;
      if (has_state && pattern.state->holds(world_, node)) {
        found.push_back(node);
      } else if (needs_each && (has_state || target.kind == TargetKind::nodes)) {
        return kNoNode;
      }
    }
    const bool is_met = found.size() > (target.kind == TargetKind::majority ? members / 2 : 0);
    if (is_expect && !is_met) return kNoNode;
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
    } else if (pattern.state->holds(world_, node) != is_expect) {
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
  } else if (!state.match && !entry.has_state() && !counts(index, {})) {
    text += R"(; "since": "start" also counts earlier matches)";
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
