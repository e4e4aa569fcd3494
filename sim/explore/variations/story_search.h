// Runs a story as written, and then each variation with no fault, one fault, two faults, and so on.
// It ends at the first violation, so that one has the fewest faults. Workers do not change it.
#pragma once

#include "sim/explore/campaign/campaign.h"
#include "sim/explore/variations/story_coverage.h"
#include "sim/explore/variations/varied_story.h"

namespace ordain::variations {

struct StorySearchOptions {
  StoryBudget budget{};
  WorkerLimits workers{};
  std::function<bool()> stop{};
  std::function<void(const StoryCoverage&)> progress{};  // its last level is in progress
};

struct StorySearchResult {
  struct Failure {
    std::optional<Variation> variation;  // nothing: the story as written
    RunSummary run;
  };

  StoryCoverage coverage{};
  ScenarioOutcome outcome{};
  std::optional<Failure> failure{};  // the violation, or else the first undecided run
};

StorySearchResult search_story(const VariedStory& story, const StorySearchOptions& options);

}  // namespace ordain::variations
