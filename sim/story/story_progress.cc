#include "sim/story/story_progress.h"

#include <algorithm>

namespace ordain {

Time StoryProgress::end() const {
  constexpr Duration kEpilogue = milliseconds(500);  // lets the last entry take effect
  constexpr Duration kTriggerWait = seconds(30);
  constexpr Duration kLongestStart = seconds(120);  // of real servers and their clients
  if (spec->awaits_clients && entries.front().begun == 0)
    return std::max(busy_until + kTriggerWait, Time{kLongestStart.ns});
  return unfinished == 0 ? settled_at + kEpilogue : std::max(busy_until, settled_at) + kTriggerWait;
}

Time StoryProgress::next_time() const {
  return next_timed < spec->timed.size() ? spec->timed[next_timed].at : Time::max();
}

std::optional<Time> StoryProgress::next_written_time() const {
  for (size_t i = next_timed; spec->is_playground && i < spec->timed.size(); ++i) {
    if (entry_of_rule(spec->rules[spec->timed[i].rule].id) < spec->written())
      return spec->timed[i].at;
  }
  return std::nullopt;
}

Time StoryProgress::next_stop(Time until, bool has_outlasted) const {
  if (!spec->first_added) return next_time();
  if (until == Time::max() && has_outlasted && !spec->timed.empty())
    until = spec->timed.back().at + kStoryTimeout;
  return std::min(until, next_time());
}

void StoryProgress::note(uint32_t entry, StoryNote::Kind kind, const std::string& text) {
  const uint32_t bit = 1U << static_cast<uint32_t>(kind);
  if ((entries[entry].noted & bit) != 0) return;
  entries[entry].noted |= bit;
  notes.push_back({entry, kind, text.empty() ? "" : spec->entries[entry].label() + text});
}

const StoryNote* StoryProgress::first_missed() const {
  for (const StoryNote& one : notes) {
    if (one.kind == StoryNote::Kind::missed) return &one;
  }
  return nullptr;
}

void StoryProgress::note_unfinished() {
  for (uint32_t i = 0; i < entries.size(); ++i) {
    const StoryEntry& entry = spec->entries[i];
    if (is_continued() && !entry.is_added) continue;
    const bool is_done = entry.is_check()
                             ? entries[i].ended >= entry.repeats
                             : entries[i].begun >= (spec->is_exact ? entry.repeats : 1);
    if (!is_done) note_unfinished(i);
  }
}

void StoryProgress::note_unfinished(uint32_t index) {
  const Entry& state = entries[index];
  std::string reason = state.obstacle;
  const bool lacks_trigger = spec->entries[index].when.example && state.after_trigger == kNotYet;
  if (reason.empty() && spec->is_workload) {
    reason = lacks_trigger ? R"(nothing matched its "when")" : "the run ended first";
  } else if (reason.empty() && lacks_trigger) {
    reason = R"(nothing matched its "when" in time; it must stand directly after the entry that )"
             "causes the match";
  } else if (reason.empty() && spec->awaits_clients && index == 0 && busy_until == Time{}) {
    reason = "the run ended before the servers were ready; `ordain test` says why they are not";
  } else if (reason.empty()) {
    reason = R"(the run ended first; raise or remove "duration")";
  }
  note(index, StoryNote::Kind::missed,
       (state.begun > 0 ? " did not end: " : " never fired: ") + reason);
}

}  // namespace ordain
