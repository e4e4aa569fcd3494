// What a run is asked to write besides its story: a trace, a history, a repro, the files that a job
// makes. Every file is opened before the run and written after it; a trace is drafted meanwhile.
#pragma once

#include <ordain/fuzz.h>

#include <CLI/CLI.hpp>
#include <list>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "sim/run/export/format.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario.h"
#include "tools/api/run_steps.h"
#include "tools/cli/job.h"
#include "tools/cli/page_file.h"
#include "tools/cli/printer.h"
#include "tools/files/output_file.h"
#include "tools/files/output_folder.h"
#include "tools/report/run_plots.h"

namespace ordain::cli {

struct RunOutputOptions {
  std::string trace;
  std::string trace_format;
  std::string trace_option = "--trace";  // that named the trace, for messages
  std::optional<api::Seeds> window;      // of event numbers
  std::vector<std::string> nodes;        // n1, c2
  std::vector<std::string> kinds;        // send, deliver, ...
  bool clocks = false;
  std::string history;
  std::string repro;
  std::string folder;          // for what the run itself leaves
  std::string history_format;  // "jepsen"; anything else: Ordain's own
  std::string report;          // the HTML page

  bool any() const {
    return !trace.empty() || !history.empty() || !repro.empty() || !folder.empty() ||
           !report.empty();
  }
};

void add_run_output_options(CLI::App& verb, RunOutputOptions& options);

class RunOutputs {
 public:
  // Opens the files and checks everything that was asked for; throws InputError.
  RunOutputs(const Job& job, const RunOutputOptions& options, const Scenario& scenario);

  bool wants_history() const { return history_.has_value(); }
  bool wants_repro() const { return repro_.has_value(); }
  bool wants_folders() const { return !program_folders_.empty(); }
  void write_folders(const api::ProgramFolders& folders) const;
  // If so, take() must get each event of the run.
  bool wants_events() const { return report_ != nullptr || wants_trace(); }
  void take(const TraceEvent& event, const Names& names);

  // Writes all but the page and the repro.
  void write_data(const Scenario& scenario, const RunResult& result, const Names& names);
  // These return what writes the page of --report, which needs the command's verdict. It shows the
  // run's failure, as `saved` or --why has shrunk it, or else its plots. `command` replays it.
  Save page_of(const api::RunOutcome& run, const std::string& command,
               const api::SavedFailure& saved = {});
  Save page_of_plots(const Scenario& scenario, const RunResult& result);
  // `load` returns the failing run, and `plots` is HTML for it.
  Save page_of_failure(std::function<Scenario()> load, const NumberedSteps& steps,
                       const std::string& command, const std::string& plots = "") const;
  // `result`: of a run that ended with its violation, as a replay does.
  void write_repro(const Scenario& scenario, const RunResult& result,
                   const std::optional<ToldWhy>& why);

 private:
  struct TracedRun {
    TracedRun(const RunOutputs& outputs, Names run_names);
    Names names;
    OutputFile::Handle scratch;
    TraceDraft draft;
    std::unique_ptr<TraceWriter> writer;
    uint64_t events = 0;
  };

  bool wants_trace() const { return trace_.has_value() && trace_format_ != TraceFormat::html; }
  void write_trace(const Scenario& scenario, const RunResult& result, const Names& names);
  void write_history(const Scenario& scenario, const RunResult& result, const Names& names);

  const Job& job_;
  std::optional<OutputFile> trace_, history_, repro_;
  std::shared_ptr<OutputFile> report_;  // it is written after this object has gone
  report::RunPlots plots_;
  std::string chart_library_;
  std::optional<OutputFolder> folder_;
  std::string program_folders_;  // its path, if the nodes run programs
  TraceFormat trace_format_ = TraceFormat::ndjson;
  HistoryFormat history_format_ = HistoryFormat::ndjson;
  bool history_for_jepsen_ = false;
  ExportOptions export_;
  std::list<TracedRun> traced_;  // the latest first; `replay` may try a run in two ways
  PageContent page_content_ = PageContent::simulator;
  std::string page_;  // the explorer's, if that is the trace's format
};

using api::parse_node;

}  // namespace ordain::cli
