// Simulates one seed or a range of seeds, in the calling process and thread.
//
// A run depends only on the scenario, the seed and the engine version. No option here changes its
// digest, except that stop_at_violation decides where the run ends. An exception or a crash
// in a handler becomes a violation (node.h). An endless loop is not caught; fuzz() survives it,
// since it uses worker processes.
#pragma once

#include <ordain/control.h>
#include <ordain/version.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/core/file_changes.h"
#include "sim/explore/cause/told_why.h"
#include "sim/run/export/history_format.h"
#include "sim/run/export/names.h"
#include "sim/scenario/prepared_run.h"

namespace ordain {
struct RunRecord;
namespace detail {
struct Outline;
}
}  // namespace ordain

namespace ordain::api {

// Returns the run of `scenario` for a seed, by default the scenario's own, without starting it. The
// result's scenario has the values that the swarm sampled for that seed.
PreparedRun prepare(const Registry& registry, const Scenario& scenario,
                    std::optional<uint64_t> seed = std::nullopt);

// Returns a scenario whose own seed gives the run that `seed` selects, for run() and shrink().
// `seed` is a number, or a failure's token (`failure.first.token`), which takes one simulation to
// resolve. Throws Interrupted, and InputError for a token of another scenario or engine.
Scenario with_seed(const Registry& registry, const Scenario& scenario, const std::string& seed,
                   const Control& control = {});

struct RunOptions {
  std::optional<uint64_t> seed{};  // default: the scenario's
  bool keep_history = true;        // fills RunResult::history
  bool keep_trace = false;         // fills RunResult::trace; InputError above 5 million events
  bool stop_at_violation = true;
  bool verify = false;             // runs twice more and compares the runs event by event
  bool explain = false;            // fills RunOutcome::cause, as explain() does
  bool find_mutant_steps = false;  // fills RunOutcome::mutants, for runs of at most 100,000 events
  // Called once before the first event, and then with each event in order.
  std::function<void(const Names&)> on_start{};
  std::function<void(const TraceEvent&)> on_event{};
  Control control{};
  bool number_steps = false;     // fills RunOutcome::steps, as counterexample() does
  bool keep_folders = false;     // fills RunOutcome::folders
  bool keep_record = false;      // fills RunOutcome::record
  bool record_messages = false;  // adds the messages to the record
  std::shared_ptr<const ordain::detail::Outline> outline{};  // internal
};

// The files of the nodes that run programs, by the node's name (sim/core/file_changes.h).
using ProgramFolders = std::map<std::string, std::shared_ptr<const FileImage>>;

// The steps in which an enabled mutant behaved differently from the correct code. A run without
// such a step says nothing about whether the properties can find that mutant.
struct MutantActivity {
  std::string mutant;
  std::vector<std::string> groups;  // that have it, in a scenario with several groups
  std::vector<PlantedStep> steps;

  std::string text(const Names& names) const;
  void write(JsonWriter& out, const Names& names) const;
};

struct RunOutcome {
  Scenario scenario;  // with the seed and the swarm's samples
  RunResult result;   // verdict, violations, digest, history, counts and a job's files
  Names names;        // of the nodes: names.node(id) is "n1" or "c2"
  Status status = Status::passed;
  std::vector<Problem> warnings{};  // faults that had no effect, messages that no handler took
  // The operations that failed at their client, before any request was sent. It is counted only if
  // RunOptions::on_event is set.
  uint64_t unsent_operations = 0;
  std::optional<Divergence> divergence{};  // with `verify`: the first difference between runs
  std::optional<ToldWhy> cause{};          // with `explain`, if a property was violated
  std::vector<MutantActivity> mutants{};
  NumberedSteps steps{};     // with `number_steps`, if a property was violated
  Conclusion conclusion{};   // the reasons for `status`, and the evidence
  ProgramFolders folders{};  // with `keep_folders`: at the end of the run
  // With `keep_record`, for Ordain's own reports. The type is not part of the stable interface.
  std::shared_ptr<const RunRecord> record{};
  // With `keep_folders`, by the node's name. This type is not part of it either.
  std::map<std::string, std::shared_ptr<const SocketUse>> sockets{};

  // Returns the first violation, or null.
  const Violation* violation() const {
    return result.violations.empty() ? nullptr : &result.violations.front();
  }
  std::string digest() const { return result.digest.hex(); }
};

// Runs one seed. Throws InputError and Interrupted.
RunOutcome run(const Registry& registry, const Scenario& scenario, const RunOptions& options = {});
// Runs what prepare() returned. RunOptions::seed is ignored.
RunOutcome run(const Registry& registry, const PreparedRun& prepared,
               const RunOptions& options = {});

// Returns the clients' operations in a format that check(), Knossos or Elle reads. Requires a run
// with keep_history.
std::string history_text(const Registry& registry, const RunOutcome& run,
                         HistoryFormat format = HistoryFormat::edn,
                         HistoryDialect dialect = HistoryDialect::ordain);

// Returns the run's steps up to one of its violations, each with its message, state changes and
// facts. It does not shrink the run, and omits the middle of a long one. Throws Interrupted.
NumberedSteps counterexample(const Registry& registry, const PreparedRun& failing,
                             const Violation& violation, const Control& control = {});

// Shrinks the run within a budget, unless it is a short shrunk repro, and highlights the steps to
// check first. It also searches for a fault or late message without which the run passes. Requires
// a run that violates a property. Throws Interrupted.
ToldWhy explain(const Registry& registry, const PreparedRun& failing, const Control& control = {});
// Does the same without shrinking, and without the protocol's sentences for facts.
ToldWhy explain(const PreparedRun& failing, const Control& control = {});

// A node's state at one event, with its last step up to that event.
struct NodeState {
  NodeId node;
  uint64_t event = 0;
  Time time;
  std::optional<Violation> violation;  // with which the run ended at this event
  bool up = true;
  std::string now;               // the state as JSON
  std::string before;            // the state before the last step; empty if that was the start
  std::vector<TraceEvent> step;  // the node's events in that step
  std::shared_ptr<const FileImage> folder{};  // null unless the node runs a program with a disk
  std::string named_now{}, named_before{};    // both states with display names (JsonUse::text)
};

// Returns the state of `node` ("n1") at an event, by default the run's last. Throws InputError if
// the run has no such node or event, and Interrupted.
NodeState inspect(const PreparedRun& prepared, const std::string& node,
                  std::optional<uint64_t> event = std::nullopt, const Control& control = {});

// A range of seeds that includes both ends.
struct Seeds {
  uint64_t first = 1;
  uint64_t last = 1;
};

// Calls `visit` with the prepared run of each seed in order, until it returns false or `control`
// stops. `visit` may throw Interrupted. Returns the number of calls that have returned.
uint64_t for_each_seed(const Registry& registry, const Scenario& scenario, Seeds seeds,
                       const Control& control, const std::function<bool(PreparedRun&)>& visit);

// A seed whose run did not end as the scenario expects, or was not deterministic.
struct FailedSeed {
  RunResult result;  // without history and trace
  Names names;
  std::optional<Divergence> divergence{};
};

struct SeedsOptions {
  bool verify = false;
  bool until_failure = false;
  std::function<void(const FailedSeed&)> on_failure{};  // called as each is found
  Control control{};
};

struct SeedsOutcome {
  Status status = Status::passed;
  Seeds seeds;  // that were run
  uint64_t runs = 0;
  uint64_t unexpected = 0;  // runs that did not end as the scenario expects
  uint64_t undecided = 0;   // among those
  uint64_t verified = 0;
  uint64_t events = 0;
  std::vector<FailedSeed> failures;        // the first 1,000 unexpected runs
  std::vector<uint64_t> nondeterministic;  // seeds
  std::map<std::string, uint64_t> probes;  // the number of runs that reached each
  std::vector<Problem> warnings;           // about messages that no handler took
  bool interrupted = false;
  Conclusion conclusion{};  // the reasons for `status`, and the evidence
};

// Runs each seed as run() does. Throws InputError.
SeedsOutcome run_seeds(const Registry& registry, const Scenario& scenario, Seeds seeds,
                       const SeedsOptions& options = {});

}  // namespace ordain::api
