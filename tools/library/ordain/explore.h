// Model checking: visits every state that a schedule within the scenario's "explore" bounds
// reaches.
#pragma once

#include <ordain/control.h>
#include <ordain/version.h>

#include <optional>
#include <string>
#include <vector>

#include "sim/explore/counterexample/numbered_steps.h"
#include "sim/explore/exhaustive/path_story.h"
#include "sim/explore/exhaustive/search.h"
#include "sim/run/export/names.h"
#include "sim/scenario/scenario.h"

namespace ordain::api {

struct ExploreOptions {
  bool all_properties = false;  // continues after a violation, to find the first of each property
  bool save_repros = false;     // as SCENARIO-PROPERTY.repro.json, in the working directory
  std::string save_as{};        // saves the first repro under this name instead
  // Called before the search, with the scenario as it is explored.
  std::function<void(const Scenario&)> on_start{};
  Control control{};
};

// A path to a violation. In breadth-first order it is a shortest one.
struct Counterexample {
  Violation violation;  // of the timed run, if the path has one
  uint32_t steps = 0;
  std::vector<StoryLine> story;
  std::string repro;                    // the file, if it was saved
  std::string no_repro;                 // why the path cannot be replayed as a timed run
  std::optional<Scenario> timed_run{};  // otherwise that run,
  NumberedSteps timed_steps{};          // and its steps
};

struct ExploreOutcome {
  // A search that ends at its depth bound has passed. One that ends at its limit of states, or
  // whose properties could not check every state, is undecided. So is one whose path to a violation
  // does not lead there in a timed run or within the declared synchrony, one in which no job ends,
  // and one that gives its properties nothing to check.
  Status status = Status::passed;
  Scenario scenario;
  Names names;
  ExploreResult result;  // exact counts, and why the search ended
  std::vector<Counterexample> counterexamples{};
  int64_t wall_ms = 0;      // of the search alone
  Conclusion conclusion{};  // the reasons for `status`, and the evidence
};

// Explores in the calling process. Throws InputError for a scenario with several groups, or one
// that is too large.
ExploreOutcome explore(const Registry& registry, const Scenario& scenario,
                       const ExploreOptions& options = {});

}  // namespace ordain::api
