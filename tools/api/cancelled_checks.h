// The checks of a scenario that its continuation has cancelled or cut short.
#pragma once

#include <algorithm>
#include <functional>

#include "sim/run/run.h"
#include "sim/scenario/scenario.h"
#include "sim/story/story.h"

namespace ordain::api {

// Returns "expectations", "liveness", both or neither.
inline std::vector<std::string> cancelled_checks(const Scenario& scenario,
                                                 const RunResult& result) {
  std::vector<std::string> out;
  if (!scenario.story || !scenario.story->first_added || !result.violations.empty()) return out;
  const std::vector<StoryNote>& notes = result.story_notes;
  const std::vector<StoryEntry>& entries = scenario.story->entries;
  if (entries.size() == scenario.story->written() && !scenario.story->until) return out;
  const auto has_held = [](const StoryNote& note) { return note.kind == StoryNote::Kind::held; };
  if (std::count_if(notes.begin(), notes.end(), has_held) <
      std::count_if(entries.begin(), entries.end(), std::mem_fn(&StoryEntry::is_check)))
    out.emplace_back("expectations");
  if (scenario.liveness.on && result.liveness.outcome == LivenessOutcome::unchecked &&
      !result.lacks_liveness_property)
    out.emplace_back("liveness");
  return out;
}

}  // namespace ordain::api
