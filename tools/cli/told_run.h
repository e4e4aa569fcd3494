// One run with its story: what `run` and `replay` have in common.
#pragma once

#include <deque>
#include <optional>

#include "sim/explore/counterexample/standstill.h"
#include "sim/run/export/names.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario.h"
#include "tools/api/run_steps.h"
#include "tools/cli/options.h"
#include "tools/cli/progress.h"
#include "tools/cli/run_outputs.h"
#include "tools/cli/story.h"
#include "tools/cli/summaries.h"
#include "tools/programs/runner/files/file_call_watch.h"

namespace ordain::cli {

struct ToldRunOptions {
  OutputOptions output;
  RunOutputOptions files;
  bool verbose = false;
  bool why = false;             // asks what a violation comes from
  bool counterexample = false;  // prints a violation's numbered steps instead of the timeline
  std::string seed_token = {};  // replaces the numeric seed in the header
  bool timeline = false;        // prints the timeline and all statistics instead of the overview
  std::string changes = {};     // the options that may contradict the scenario's description
  bool has_header = true;
  bool has_junit = false;

  // Whether anything shows the whole document, so that the run must be described.
  bool shows_document() const {
    return output.is_full_text() || has_junit || !files.report.empty();
  }

  bool is_brief(const Scenario& scenario) const {
    return !verbose && !timeline && !scenario.nodes.is_cluster_file();
  }
};

// Returns the command to which --why adds its counterfactual's settings. A seed token allows no
// further settings, so its run is saved in a temporary file.
CommandLine variable_command(const Job& job, const api::RunOutcome& run, const std::string& seed,
                             const CommandLine& command);

// Prints a run's timeline and writes the files that were asked for. The result is left to the
// caller.
class RunPrinter {
 public:
  // Opens the files, so that it throws InputError before the run starts.
  RunPrinter(const Job& job, const Scenario& scenario, const ToldRunOptions& options);

  api::RunOptions run_options();  // refer to this printer
  void note(const std::string& lines) { display_.note(lines); }
  // Returns the timeline for RunReport, unless it was printed during the run, or is not wanted.
  Blocks finish(const api::RunOutcome& run, bool stopped_at_violation);
  RunOutputs& files() { return files_; }

 private:
  void take(const TraceEvent& event);
  Blocks overview(const api::RunOutcome& run) const;
  void note_log_line(const TraceEvent& event);
  std::string log_rows(bool quotes) const;
  void print_event(const TraceEvent& event);
  void note_file_call(runner::FileCall call);
  std::string take_file_calls(const TraceEvent& event);

  const Job& job_;
  const ToldRunOptions& options_;
  const bool describes_;
  const bool is_brief_;
  const bool may_print_timeline_;
  const Palette palette_;
  const FactPhrases phrases_;
  std::string header_;
  RunOutputs files_;
  ProgressDisplay display_;
  Summaries summaries_;
  std::optional<Names> names_;
  std::optional<Story> story_;
  std::optional<Standstill> standstill_;
  std::optional<TraceEvent> timer_;  // of a program; it is printed only if it has an effect
  uint64_t idle_timers_ = 0, log_lines_ = 0;
  std::deque<TraceEvent> last_log_lines_;                            // of programs
  std::map<std::string, std::vector<runner::FileCall>> file_calls_;  // of each node's last step
  std::optional<runner::FileCallWatch> file_watch_;
};

}  // namespace ordain::cli
