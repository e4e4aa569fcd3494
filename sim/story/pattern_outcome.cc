// Ends an "expect" or "never", and explains its outcome.
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/story/story_director.h"

namespace ordain {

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
  // The entry's own text is part of fingerprints.
  const std::string wording =
      entry.kind == StoryEntry::Kind::never ? "expect not to see " + entry.condition : entry.text;
  const bool is_empty = entry.kind == StoryEntry::Kind::never &&
                        !counts(index, {world_.trace().count(), world_.now()});
  if ((!state.pattern.part || is_empty) && (entry.has_state() || !counts_from_cause())) {
    narrate(index, kNoNode, wording + " -> not checked");
    const std::string reason =
        is_empty ? R"(the entry of its "since" had not begun)" : state.pattern.problem;
    return progress_.note(index, StoryNote::Kind::missed, " was not checked: " + reason);
  }
  const auto seen_at = [&](const Match& match) {
    return "at " + world_.groups().name(match.node) +
           (match.time < world_.now() ? " at " + format_seconds(match.time.ns) : "");
  };
  const bool is_met = state.match.has_value() == (entry.kind == StoryEntry::Kind::expect);
  const char* seen = entry.pattern.example->trigger.nth > 1 ? "seen, the last " : "seen ";
  std::string text = state.match ? seen + seen_at(*state.match)
                                 : "not seen within " + format_duration(entry.length);
  narrate(index, kNoNode, wording + " -> " + text + (is_met ? ", as expected" : ""));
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
  for (size_t i = 0; i < state.pattern.servers.size(); ++i) {
    if (entry.pattern.refs[i].entry) continue;
    text += "; " + to_json(entry.pattern.refs[i].text) + " had chosen " +
            short_node_list(state.pattern.servers[i], world_.groups());
  }
  Match at = state.match.value_or(here(kNoNode));
  if (at.time == world_.now()) at = here(at.node);
  fail(index, {text, premises_of(story_, index), at});
}

}  // namespace ordain
