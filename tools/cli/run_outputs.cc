#include "tools/cli/run_outputs.h"

#include <algorithm>
#include <system_error>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/run/export/history.h"
#include "tools/api/run_steps.h"
#include "tools/cli/page_file.h"
#include "tools/cli/reports/failure_report.h"
#include "tools/cli/scenario_files.h"
#include "tools/files/path_claims.h"
#include "tools/files/program_folder.h"
#include "tools/files/write_repro.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {
namespace {

std::vector<std::string> kind_names() {
  std::vector<std::string> out;
  boost::mp11::mp_for_each<boost::describe::describe_enumerators<EventKind>>(
      [&](auto kind) { out.emplace_back(kind.name); });
  return out;
}

EventKind parse_kind(const std::string& text) {
  const std::vector<std::string> names = kind_names();
  for (size_t i = 0; i < names.size(); ++i) {
    if (names[i] == text) return static_cast<EventKind>(i);
  }
  throw InputError("--trace-types",
                   Problem{"", "there is no event type \"" + text + "\"",
                           "one of: " + join(names, ", "), did_you_mean(text, names)});
}

TraceFilter parse_filter(const RunOutputOptions& options, const Groups& nodes) {
  TraceFilter out;
  if (options.window) {
    out.first = options.window->first;
    out.last = options.window->last;
  }
  for (const std::string& node : options.nodes)
    out.nodes.push_back(parse_node("--trace-nodes", node, nodes));
  for (const std::string& kind : options.kinds) out.kinds.push_back(parse_kind(kind));
  return out;
}

TextSink::Take into(OutputFile& file) {
  return [&file](std::string_view piece) { file.write(piece); };
}

}  // namespace

void add_run_output_options(CLI::App& verb, RunOutputOptions& options) {
  verb.add_option(
          "--report", options.report,
          "write an HTML page that explains a failure, and plots latency, throughput and faults")
      ->option_text("FILE");
  verb.add_option("--trace", options.trace,
                  "write the trace as .ndjson, .perfetto.json, .shiviz.log or .mmd")
      ->option_text("FILE");
  verb.add_option("--trace-format", options.trace_format, join(trace_format_names(), ", "))
      ->option_text("FORMAT");
  const auto use_page = [&options](const std::string& path) {
    options.trace = path;
    options.trace_option = "--html";
    options.trace_format = "html";
  };
  verb.add_option_function<std::string>("--html", use_page,
                                        "write the run as one HTML file for the explorer")
      ->option_text("FILE");
  add_typed(verb, "--trace-window", options.window, read_span,
            "limit the trace to these event numbers")
      ->option_text("FIRST..LAST");
  verb.add_option("--trace-nodes", options.nodes, "limit the trace to these nodes: n1,c1")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->option_text("NODES");
  verb.add_option("--trace-types", options.kinds,
                  "limit the trace to these event types: send,deliver")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->option_text("TYPES");
  verb.add_flag("--trace-clocks", options.clocks, "add vector clocks to an .ndjson trace");
  verb.add_option("--history", options.history,
                  "write the clients' operations as .ndjson, .edn or .json (one array)")
      ->option_text("FILE");
  verb.add_option("--history-format", options.history_format,
                  "ordain (default), or jepsen: the format that Knossos and Elle read")
      ->check(CLI::IsMember({"ordain", "jepsen"}))
      ->needs("--history")
      ->option_text("FORMAT");
  verb.add_option("--output", options.folder,
                  "write a job's output, or the files of programs, into this folder")
      ->option_text("FOLDER");
  verb.add_option("--save-repro", options.repro, "save the run as a repro for `ordain replay`")
      ->option_text("FILE");
}

RunOutputs::RunOutputs(const Job& job, const RunOutputOptions& options, const Scenario& scenario)
    : job_(job) {
  if (!options.trace.empty()) {
    trace_.emplace(options.trace_option, options.trace);
    trace_format_ = trace_format(options.trace_format, options.trace);
    if (options.clocks && trace_format_ != TraceFormat::ndjson)
      throw InputError("--trace-clocks",
                       Problem{"", "only an .ndjson trace takes it", "", "remove it"});
    const bool is_filtered = options.window || !options.nodes.empty() || !options.kinds.empty();
    if (is_filtered && trace_format_ == TraceFormat::html)
      throw InputError("--trace",
                       Problem{"", "a page holds the whole run, and takes no filter", "", ""});
    page_content_ = page_content(scenario, builtin_registry());
    if (trace_format_ == TraceFormat::html)
      page_ = page_template(options.trace_option, scenario, page_content_);
    export_.filter = parse_filter(options, scenario.nodes);
    export_.clocks = options.clocks;
  }
  if (!options.history.empty()) {
    history_format_ = history_format(options.history);
    history_for_jepsen_ = options.history_format == "jepsen";
    history_.emplace("--history", options.history);
  }
  if (!options.report.empty()) {
    report_ = std::make_shared<OutputFile>("--report", options.report);
    try {
      chart_library_ = report::read_chart_library();
    } catch (const InputError& error) {
      job_.warn({"--report: the plots are omitted: " + error.problems().front().text()});
    }
  }
  // The repro is claimed before the folder is created, and tried afterwards: it may be inside.
  if (!options.repro.empty()) claim_output("--save-repro", options.repro, scenario.source);
  if (!options.folder.empty()) folder_.emplace(options.folder);
  if (folder_ && job_.registry.find(scenario.protocol)->runs_programs) {
    program_folders_ = options.folder;
    for (const NodeId node : scenario.nodes.servers()) {
      require_unused_folder(options.folder, scenario.nodes.name(node));
    }
  }
  if (!options.repro.empty()) repro_.emplace("--save-repro", options.repro, scenario.source);
}

RunOutputs::TracedRun::TracedRun(const RunOutputs& outputs, Names run_names)
    : names(std::move(run_names)),
      scratch(outputs.trace_->open_scratch()),
      draft(scratch.get()),
      writer(trace_writer(outputs.trace_format_, names, outputs.export_, draft)) {}

void RunOutputs::take(const TraceEvent& event, const Names& names) {
  if (report_) plots_.take(event, names);
  if (!wants_trace()) return;
  if (traced_.empty() || event.number == 0) traced_.emplace_front(*this, names);
  traced_.front().writer->take(event);
  ++traced_.front().events;
}

void RunOutputs::write_trace(const Scenario& scenario, const RunResult& result,
                             const Names& names) {
  if (traced_.empty()) traced_.emplace_front(*this, names);
  const auto is_result = [&](const TracedRun& run) { return run.events == result.events; };
  const auto found = std::find_if(traced_.begin(), traced_.end(), is_result);
  TraceWriter& writer = *(found == traced_.end() ? traced_.front() : *found).writer;
  TextSink sink(into(*trace_));
  try {
    writer.finish({scenario.name, result.seed, result.digest.hex(), result.violations}, sink);
  } catch (const std::system_error& error) {
    trace_->fail(error.code().value());
  }
  traced_.clear();
  trace_->close();
}

void RunOutputs::write_data(const Scenario& scenario, const RunResult& result, const Names& names) {
  if (trace_ && !page_.empty()) {
    save_text(*trace_,
              page_of_run(std::move(page_), scenario, result.seed, job_.registry, page_content_));
  } else if (trace_) {
    write_trace(scenario, result, names);
  }
  if (history_) write_history(scenario, result, names);
  if (!folder_ || wants_folders()) return;
  if (result.outputs.empty()) {
    job_.printer.warn(warnings_about(
        scenario, {{"--output", "the run produced no files, so the folder is unchanged", "", ""}}));
  }
  folder_->write(result.outputs, job_.warn);
}

void RunOutputs::write_folders(const api::ProgramFolders& folders) const {
  if (wants_folders()) export_program_folders(folders, program_folders_, job_.warn);
}

Save RunOutputs::page_of(const api::RunOutcome& run, const std::string& command,
                         const api::SavedFailure& saved) {
  if (!report_ || run.violation() == nullptr || run.divergence || interrupted())
    return page_of_plots(run.scenario, run.result);
  const std::string plots = report::plots_html(plots_.finish(run.result), chart_library_);
  const std::string earlier = "<p class=note>These are of the run before shrinking.</p>" + plots;
  if (saved.shrunk && !saved.repro.empty()) {
    return page_of_failure(
        [&job = job_, path = saved.repro] { return api::load(job.registry, path); }, saved.steps,
        saved.failure.again, earlier);
  }
  if (run.cause && run.cause->shrunk_run) {
    return page_of_failure([shrunk = *run.cause->shrunk_run] { return shrunk; },
                           run.cause->counterexample, command + " --why", earlier);
  }
  return page_of_failure([own = run.scenario] { return own; }, run.steps, command, plots);
}

Save RunOutputs::page_of_plots(const Scenario& scenario, const RunResult& result) {
  if (!report_) return {};
  const std::string title = fmt::format("{}, seed {}", scenario.name, result.seed);
  return [file = report_, title, plots = plots_.finish(result),
          library = chart_library_](const Document& whole) {
    save_text(*file, report::plot_page_html(title, whole, plots, library));
  };
}

Save RunOutputs::page_of_failure(std::function<Scenario()> load, const NumberedSteps& steps,
                                 const std::string& command, const std::string& plots) const {
  if (!report_) return {};
  return [file = report_, &registry = job_.registry, load = std::move(load), steps, command,
          plots](const Document& whole) {
    write_failure_page(whole, registry, *file, load(), steps, command, plots);
  };
}

void RunOutputs::write_history(const Scenario& scenario, const RunResult& result,
                               const Names& names) {
  HistoryOptions options;
  if (history_for_jepsen_) options.dialect = HistoryDialect::jepsen;
  options.stores = api::history_stores(job_.registry, scenario);
  TextSink sink(into(*history_));
  export_history(history_format_, result.history, names.groups(), options, sink);
  history_->close();
  if (history_for_jepsen_ &&
      std::any_of(result.history.begin(), result.history.end(), asks_for_lease)) {
    job_.printer.warn(warnings_about(
        scenario, {{"--history-format", "Knossos has no model of a lock whose lease expires", "",
                    "use `ordain check`, or --set /clients/lease=0s"}}));
  }
  if (history_for_jepsen_ &&
      std::any_of(options.stores.begin(), options.stores.end(),
                  [](const HistoryStore& store) { return store.eventual; })) {
    job_.printer.warn(warnings_about(
        scenario, {{"--history-format",
                    "an eventually consistent store does not promise linearizability, so Knossos "
                    "may reject a correct run",
                    "", "rely on the run's own verdict"}}));
  }
}

void RunOutputs::write_repro(const Scenario& scenario, const RunResult& result,
                             const std::optional<ToldWhy>& why) {
  save_repro(*repro_, api::repro_tree(scenario, result, why), scenario.source, job_.registry,
             job_.warn);
}

}  // namespace ordain::cli
