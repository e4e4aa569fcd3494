// The searches of <ordain/explore.h> for a command, which prints its verdict before any error.
#pragma once

#include <ordain/explore.h>

namespace ordain::api {

// Unlike explore(), it shrinks the timed run of a depth-first path. If it cannot save a timed run,
// Counterexample::no_repro says why.
ExploreOutcome explore_for_report(const Registry& registry, const Scenario& scenario,
                                  const ExploreOptions& options);

// If it cannot save the repro, StoryFailure::trouble says why.
ExploreStoryOutcome explore_story_for_report(const Registry& registry, const Scenario& scenario,
                                             const ExploreStoryOptions& options);

// Throws InputError if the trouble has left no repro.
void require_saved(const std::string& repro, const std::string& trouble);

}  // namespace ordain::api
