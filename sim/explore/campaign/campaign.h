// A campaign: many runs of one or several scenarios, with a strategy, and what is unusual of them.
//
// Runs go on in forked workers (worker_pool.h). They are counted, and strategies learn from them,
// in the order of their numbers and in blocks and batches that are fixed (blocks.h), so that the
// outcome does not depend on how many workers or machines there are, nor on where a resumed
// campaign was interrupted.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "sim/explore/campaign/blocks.h"
#include "sim/explore/campaign/run_summary.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// The last two belong to the main scenario before them (system_campaign.h).
enum class ScenarioRole : uint8_t { main, further_swarm, mutant_scenario };

struct CampaignScenario {
  Scenario scenario;
  std::string path;
  std::string arguments{};  // with which `run` loads it, quoted for a shell; empty if unknown
  bool is_as_given = true;  // false: it was adapted to a campaign that an earlier engine began
  ScenarioRole role = ScenarioRole::main;
  // A shard's report keeps the next three for `merge`.
  bool is_whole_system = false;  // it is the main swarm of a system with all of its scenarios
  bool has_options = false;      // such as --set, which change only the swarms that they fit
  std::string size_advice{};     // see sim/scenario/swarm/cluster_size.h
  std::string saved_text{};      // in the header of an earlier engine's campaign; otherwise empty
};

inline constexpr const char* kDefaultStrategy = "default";

namespace detail {
// A program's run that lasts far longer than the others.
struct SlowRun {
  std::string seed{};             // the value for --seed; empty if there is no such run
  Duration time{}, usual_time{};  // of the wall clock
};
}  // namespace detail

struct CampaignProgress {
  uint64_t runs = 0;
  uint64_t of = 0;        // 0: not known
  uint64_t failures = 0;  // distinct ones
  detail::SlowRun slow_run{};
};

struct DistinctFailure;
struct RunWatch;  // watched_run.h

struct CampaignOptions {
  // The default continues a resume file or report of `portfolio`, the earlier default, with that.
  std::string strategy = kDefaultStrategy;
  uint64_t runs = 1000;        // of each main scenario; 0: without limit
  Duration time;               // of the wall clock, for all together; 0: without limit
  uint64_t first_seed = 1;     // run i has seed first_seed + i
  bool until_failure = false;  // see ends_search() in tally.h
  WorkerLimits workers;
  std::string resume;  // a file that remembers the runs done; empty: none
  Shard shard;         // the part that is run here
  std::string report;  // a file for what it finds (shard_report.h); empty: none
  std::function<bool()> stop;
  std::function<void(const CampaignProgress&)> progress;
  // Returns a scenario's text for the resume file or report; the default names no input's path.
  std::function<std::string(const Value& tree)> saved_text = [](const Value& tree) {
    return write_scenario(with_known_inputs(tree));
  };
  // While `report` does not exist, another shard's report, if any, names the saved strategy.
  std::string peer_report{};
  // Returns the tested program's hashes, for the resume file or report. `saved` has those of the
  // runs in that file, and is null if it has no runs. Throws InputError if the program has changed.
  std::function<ProgramHashes(const ProgramHashes* saved)> identify_program{};
  // If false, a program's violation is returned unverified, so that it can be saved first.
  bool verifies_programs = true;
  bool verifies_all = false;            // every run is verified at once, and not only a sample
  const RunWatch* first_run = nullptr;  // watches each scenario's first run, in its worker
  // Called once for each distinct failure, while the campaign continues. With several workers, the
  // outcome may have an earlier run of that failure, or end before this run.
  std::function<void(size_t scenario, const DistinctFailure&)> on_failure{};
};

// Failing runs of one scenario with one fingerprint, and one ending of a lone command's output.
struct DistinctFailure {
  Violation violation;  // of the first of them
  RunSummary first;
  uint64_t count = 0;
  bool expected = false;       // the scenario says that it is violated
  std::string again;           // the command that shows it, once it is saved
  std::string seed_command{};  // repeats `first` from its token; empty if unknown
  // A cluster has failed without a fault, and no operation of any run has succeeded.
  bool prevents_start = false;

  // The runs among `count` that lost a write in another context than `first`. They become a failure
  // of their own if shrinking shows that they need other faults.
  struct Variant {
    Violation violation;
    RunSummary first;
    uint64_t count = 0;
  };
  std::vector<Variant> variants{};
  // An earlier scenario of the same system has this failure too, and only that one is saved. So it
  // is with the failures of a lone command that exceed the limit of test_groups.h.
  bool is_duplicate = false;
  // These are set only for a lone command.
  uint64_t ending = 0;               // see ending_of_output()
  bool repeats_tests = false;        // earlier failures have all its failing tests
  std::vector<std::string> seeds{};  // the value for --seed of each run

  // If so, `violation` only labels these runs in reports and file names.
  bool is_undecided() const { return first.verdict == Verdict::undecided; }
};

struct ScenarioOutcome {
  uint64_t runs = 0;
  uint64_t events = 0;
  uint64_t verified = 0;
  std::vector<DistinctFailure> failures;   // in the order in which they were found
  std::map<std::string, uint64_t> probes;  // how many runs hit each
  std::vector<std::pair<uint64_t, std::string>> nondeterministic;  // seeds, and what differed
  // Nothing was violated but what the scenario expects, and that was.
  bool as_expected = false;
  uint64_t span = 0;  // the last run's number plus one; more than `runs` if there are gaps
  // The probes of the scenario's "reach" that no run hit, and whether that makes it undecided.
  std::vector<std::string> unreached{};
  bool reach_missed = false;
  Evidence evidence{};
  std::vector<VerdictReason> objections{};  // to the runs together, beyond their failures
  // The values of --seed for the runs that the time limit abandoned. They are not among `runs`.
  std::vector<std::string> unfinished_seeds{};
  std::string name{};  // of the scenario
  bool expects_violation = false;
};

// A shorter campaign is not required to hit the probes of "reach", unless it cannot hit them.
inline constexpr uint64_t kRunsToReach = 200;

namespace detail {
// The one run of a system's scenario that is no swarm.
struct SingleRun {
  std::string name;     // as `run` takes it
  std::string command;  // that repeats it
  Conclusion conclusion;
};
}  // namespace detail

struct CampaignOutcome {
  std::vector<ScenarioOutcome> scenarios;  // one for each that was given
  bool interrupted = false;
  std::string trouble;  // the resume file could not be written any more, which ended the campaign
  int64_t wall_ms = 0;
  std::string strategy{};     // that it ran with; empty in a merged campaign
  uint64_t resumed_runs = 0;  // read from the resume file or report
  BlockSize block_size = BlockSize::many_runs;
  std::vector<detail::SingleRun> single_runs{};
};

// Throws InputError when the file to resume or report to cannot be used or belongs to another
// campaign.
CampaignOutcome run_campaign(const std::vector<CampaignScenario>& scenarios,
                             const Registry& registry, const CampaignOptions& options);

}  // namespace ordain
