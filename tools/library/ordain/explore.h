// Model checking: visits every state that a schedule within the scenario's "explore" bounds
// reaches. For a story, explore_story() tries every placement of a few faults instead.
#pragma once

#include <ordain/control.h>
#include <ordain/version.h>

#include <optional>
#include <string>
#include <vector>

#include "sim/explore/campaign/worker_pool.h"
#include "sim/explore/counterexample/numbered_steps.h"
#include "sim/explore/exhaustive/search_result.h"
#include "sim/explore/variations/story_coverage.h"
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
  unsigned jobs = 1;  // threads; they run none of the protocol's code, and do not change the result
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

// A scenario that sets none of "timeouts", "timers", "depth", "max_states" and "order" is searched
// with 0, 1, 2 and more timeouts. The outcome's scenario has the bounds of the reported search.
struct RaisedBounds {
  std::optional<uint32_t> unfinished_timeouts{};  // of the search that used up the budget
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
  std::optional<RaisedBounds> raised{};
};

// Explores in the calling process. Throws InputError for a scenario with several groups, or one
// that is too large.
ExploreOutcome explore(const Registry& registry, const Scenario& scenario,
                       const ExploreOptions& options = {});

struct ExploreStoryOptions {
  StoryBudget budget{};
  WorkerLimits workers{};   // their number does not change the result
  bool save_repro = false;  // as SCENARIO-PROPERTY.repro.json, in the working directory
  std::string save_as{};    // saves the repro under this name instead
  std::function<void(const Scenario&)> on_start{};  // called before the search
  Control control{};
};

// A run with a violation and the fewest placed faults, or else the first undecided run.
struct StoryFailure {
  std::vector<Violation> violations{};
  std::string undecided{};            // the reason, if there is no violation
  bool is_as_written = false;         // the story fails under run() too
  std::vector<std::string> faults{};  // a sentence for each placed fault
  std::string repro{};                // the file, if it was saved; shrunk if possible
  std::optional<Scenario> run{};      // the same repro, unless its run ends the process or hangs
  NumberedSteps steps{};              // of that run, up to its violation
  std::string trouble{};              // why it is not fully shrunk, or does not replay
  std::string shrunk_story{};         // the file with the needed entries, if it was shrunk by steps
};

struct ExploreStoryOutcome {
  // A pass needs every placement of StoryBudget::faults faults, and by default those of one.
  Status status = Status::passed;
  Names names;
  StoryCoverage coverage{};
  std::optional<StoryFailure> failure{};
  int64_t wall_ms = 0;  // of the search alone
  Conclusion conclusion{};
  uint64_t events = 0;              // of all judged runs
  std::vector<Problem> warnings{};  // after a pass: those of the story as written
};

// Tries every placement of one fault in the run of the scenario's seed, then of two, and so on. The
// runs are in forked workers. Throws InputError if the scenario is no story, and Interrupted if it
// is stopped while it describes a failure.
ExploreStoryOutcome explore_story(const Registry& registry, const Scenario& scenario,
                                  const ExploreStoryOptions& options = {});

}  // namespace ordain::api
