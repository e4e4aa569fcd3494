// Searches many schedules for violations, and shrinks what it finds.
//
// fuzz() forks worker processes, so a run that crashes, hangs or exhausts its memory is reported as
// a failure. Call it while the program has only one thread. The result does not depend on the
// number of workers, unless a time limit ends the work.
#pragma once

#include <ordain/control.h>
#include <ordain/load.h>

#include <optional>
#include <string>
#include <vector>

#include "sim/explore/campaign/campaign.h"
#include "sim/explore/counterexample/numbered_steps.h"
#include "sim/explore/shrink/shrink.h"

namespace ordain::api {

struct SavedFailure;

// Where failures are saved, and how long each is shrunk.
struct ReproOptions {
  std::string folder = "ordain-failures";  // created if there is a failure
  bool shrink = true;
  Duration shrink_time = ordain::ShrinkOptions{}.time;  // default: a budget of events
  std::optional<uint64_t> shrink_replays{};             // replaces that budget
  WorkerLimits workers;  // fuzz() and merge() take these from the campaign
  // Called for each failure once it is saved as it was found, before it is verified and shrunk.
  std::function<void(const SavedFailure&)> on_saved{};
  // Called for each failure once its repro is final. A run of that repro inside the call reuses the
  // stored steps of programs. It may throw Interrupted.
  std::function<void(SavedFailure&)> on_final{};
  // Called during the search, which saves each new failure at once. At the end of the search, an
  // earlier run may replace it.
  std::function<void(const SavedFailure&)> on_found{};
  // Whether shrinking uses a thread for each worker, which requires thread-safe handlers.
  bool shrinks_on_threads = true;
  // Called once if a handler has crashed, because repeating such a run may destroy this process.
  // If it returns false, all failures stay as they were found.
  std::function<bool()> may_repeat_crashes{};
  std::string strategy = "random";  // fuzz() and merge() take it from the campaign
};

struct FuzzOptions {
  // The strategy, the number of runs or the time, the first seed, the workers, the resume file and
  // the shard. Its callbacks are replaced by those of `control`. A shard (`report` is set) only
  // writes its report; merge() saves the failures.
  CampaignOptions campaign{};
  ReproOptions repros{};
  Control control{};
};

// A part of a server's state at the end of a run in which its cluster was stuck.
struct NodeExcerpt {
  std::string node{};
  std::string kind{};   // "stack", "log", "errors" or "stall"
  std::string title{};  // "db1 has 2 threads in"
  std::vector<std::string> lines{};
};

// All runs of one scenario that failed with the same fingerprint.
struct SavedFailure {
  size_t scenario = 0;  // an index into FuzzOutcome::scenarios
  DistinctFailure failure;
  std::string repro;                            // the file for replay(); empty if it was not saved
  std::optional<StoryCounts> original, shrunk;  // the run's sizes, if it was shrunk
  std::string story;                            // the counterexample, as lines of text
  std::string trouble;                          // why it was not saved or not shrunk
  bool shrinking_cut_short = false;             // by its budget
  uint64_t original_steps = 0, shrunk_steps = 0;  // if it was shrunk
  NumberedSteps steps{};                          // of the shrunk run; empty if it was not shrunk
  std::string evidence{};  // the folder with the history, logs and files of `repro`'s run, if any
  std::vector<NodeExcerpt> last_states{};
  std::string shrunk_story{};  // the file with a story's needed entries, if it was shrunk by steps
};

struct FuzzOutcome {
  Status status = Status::passed;
  std::vector<CampaignScenario> scenarios;
  CampaignOptions options;   // without callbacks
  CampaignOutcome campaign;  // the counts and probes of each scenario
  std::vector<SavedFailure> failures;
  std::vector<Problem> warnings{};  // about messages that no handler took
  Conclusion conclusion{};          // the reasons for `status`, and the evidence
};

// Both throw InputError, and do so before the first run if a file cannot be read or written, or if
// the resume file or report has runs of another build of this executable.
FuzzOutcome fuzz(const Registry& registry, const Scenario& scenario,
                 const FuzzOptions& options = {});
FuzzOutcome fuzz(const Registry& registry, const std::vector<std::string>& paths,
                 const LoadOptions& load, const FuzzOptions& options = {});

struct MergeOptions {
  std::vector<std::string> inputs{};  // where the scenarios' input files are now, as for --input
  unsigned jobs = 1;
  ReproOptions repros{};
  Control control{};
};

// Combines the shard reports in these files and folders into the result of the whole campaign.
// Throws InputError if they belong to different campaigns or a shard is missing.
FuzzOutcome merge(const Registry& registry, const std::vector<std::string>& paths,
                  const MergeOptions& options = {});

struct ShrinkOptions {
  std::optional<uint64_t> max_replays{};         // replaces the budget of events
  Duration time = ordain::ShrinkOptions{}.time;  // real time; default: a budget of events
  unsigned jobs = 1;
  std::string save_as{};  // the file for the shrunk repro; empty: it is not saved
  Control control{};
  std::optional<uint64_t> max_steps{};  // to replay while shrinking by steps; 0 turns that off
};

// Returns the smallest run found that has the same violation as `failing`, which is a repro or a
// scenario whose seed fails. The result has no more steps than the original, and no fault that
// the scenario does not allow. Its `recurs` is false if `failing` does not fail. Throws InputError.
ShrinkOutcome shrink(const Registry& registry, const Scenario& failing,
                     const ShrinkOptions& options = {});

}  // namespace ordain::api
