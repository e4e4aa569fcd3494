#include "tools/cli/told_run.h"

#include <algorithm>
#include <utility>

#include "sim/base/text.h"
#include "sim/core/output.h"
#include "sim/core/trace_selector.h"
#include "sim/explore/campaign/seed_token.h"
#include "sim/run/export/event_sentence.h"
#include "sim/scenario/teller.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/reports/counterexample_text.h"
#include "tools/cli/reports/fault_words.h"
#include "tools/cli/reports/run_overview.h"
#include "tools/cli/run_report.h"
#include "tools/files/portable_scenario.h"

namespace ordain::cli {
namespace {

using ordain::detail::Outline;

std::string standstill_rows(const Standstill& standstill, const RunResult& result,
                            const Palette& palette) {
  for (const Violation& violation : result.violations) {
    std::string out;
    for (const StepReport& report : standstill.reports(violation))
      out += labelled(palette, report.kind, report.text);
    if (!out.empty()) return "\n" + out;
  }
  return "";
}

}  // namespace

CommandLine variable_command(const Job& job, const api::RunOutcome& run, const std::string& seed,
                             const CommandLine& command) {
  if (!run.cause || !is_seed_token(seed)) return command;
  return suggested_command(job.registry, "run", keep_piped_scenario(run.scenario));
}

RunPrinter::RunPrinter(const Job& job, const Scenario& scenario, const ToldRunOptions& options)
    : job_(job),
      options_(options),
      describes_(options.shows_document()),
      is_brief_(options.is_brief(scenario)),
      may_print_timeline_(!is_brief_ ||
                          (scenario.nodes.subject() != TestSubject::protocol && !scenario.story)),
      palette_(options.output.palette()),
      phrases_(fact_phrases(scenario, job_.registry)),
      header_(header_text(
          scenario, options.seed_token.empty() ? std::to_string(scenario.seed) : options.seed_token,
          palette_, is_brief_)),
      files_(job, options.files, scenario),
      display_(options.output.quiet || options.verbose, job_.warn),
      summaries_(scenario) {
  if (is_brief_ && !options.changes.empty() && !scenario.about.empty()) {
    const std::string remark = "Options override this description:" + options.changes;
    header_.insert(header_.size() - 1, wrapped(palette_, shortened(remark, 140), "  "));
  }
  if (is_brief_) {
    const std::string sampled = sampled_heading(scenario, !options.changes.empty());
    if (!sampled.empty()) header_.insert(header_.size() - 1, wrapped(palette_, sampled, "  "));
  }
  if (options.verbose)
    file_watch_.emplace([this](runner::FileCall call) { note_file_call(std::move(call)); });
}

api::RunOptions RunPrinter::run_options() {
  api::RunOptions out;
  out.keep_history = files_.wants_history();
  out.keep_folders = files_.wants_folders();
  out.keep_record = describes_ && is_brief_;
  if (out.keep_record) {
    // Without numbered steps, a liveness failure is described by its traffic.
    const bool needs_all = files_.wants_events() || may_print_timeline_ || !options_.counterexample;
    out.outline =
        std::make_shared<Outline>(Outline{needs_all ? kAllKinds : summaries_.frequent_kinds()});
  }
  out.explain = options_.why && Job::may_repeat_failure();
  out.number_steps = options_.counterexample && Job::may_repeat_failure();
  out.find_mutant_steps = describes_ || !options_.output.quiet;
  out.control = display_.control();
  out.on_start = [this](const Names& names) {
    names_.emplace(names);
    story_.emplace(*names_, phrases_.predicate, palette_, phrases_.shows_messages);
    standstill_.emplace(*names_);
    if (options_.output.is_full_text() && options_.has_header) job_.printer.stream(header_);
  };
  if (describes_ || options_.verbose || files_.wants_events()) {
    out.on_event = [this](const TraceEvent& event) { take(event); };
  }
  return out;
}

void RunPrinter::take(const TraceEvent& event) {
  files_.take(event, *names_);
  if (!describes_ && !options_.verbose) return;
  if (describes_) summaries_.take(event, names_->groups());
  if (!options_.verbose) {
    if (may_print_timeline_) story_->take(event);
    if (phrases_.shows_messages && event.kind == EventKind::log) note_log_line(event);
    if (!phrases_.hides_packets && !options_.counterexample) standstill_->take(event);
    return;
  }
  if (const std::optional<TraceEvent> timer = std::exchange(timer_, std::nullopt)) {
    if (is_effect_of_timer(*timer, event)) {
      print_event(*timer);
    } else {
      ++idle_timers_;
    }
  }
  const std::string calls = take_file_calls(event);
  if (phrases_.shows_messages && event.kind == EventKind::timer && calls.empty()) {
    timer_ = event;
    return;
  }
  print_event(event);
  if (!calls.empty()) job_.printer.stream(calls);
}

void RunPrinter::note_log_line(const TraceEvent& event) {
  constexpr size_t kMostQuoted = 8;
  if (is_story_event(event) || event.payload.as<LogLine>().remark != Remark::none) return;
  if (++log_lines_ > kMostQuoted) last_log_lines_.pop_front();
  last_log_lines_.push_back(event);
}

std::string RunPrinter::log_rows(bool quotes) const {
  constexpr size_t kLongestLine = 240;
  if (log_lines_ == 0) return "";
  std::string out = labelled(
      palette_, "logs",
      count(log_lines_, "line") + " (--verbose shows all)" + (quotes ? ", ending with:" : ""));
  if (!quotes) return out;
  for (const TraceEvent& line : last_log_lines_) {
    const std::string time = format_seconds(line.time.ns, kLabel - 2) + "  ";
    out += hanging(palette_, palette_.paint(Colour::dim, time),
                   shortened(event_sentence(line, *names_), kLongestLine), kLabel);
  }
  return out;
}

// The limit is for the reruns of a counterexample, whose calls no event takes.
void RunPrinter::note_file_call(runner::FileCall call) {
  constexpr size_t kMostCalls = 100'000;
  std::vector<runner::FileCall>& calls = file_calls_[call.node];
  if (calls.size() == kMostCalls) call = {"", "(further calls of this step are omitted)"};
  if (calls.size() <= kMostCalls) calls.push_back(std::move(call));
}

// Returns a line for each file call of the step that the event begins.
std::string RunPrinter::take_file_calls(const TraceEvent& event) {
  constexpr size_t kNodeColumn = 20;  // of verbose_line()
  const bool begins_step = event.kind == EventKind::start || event.kind == EventKind::deliver ||
                           event.kind == EventKind::timer;
  if (!begins_step || file_calls_.empty()) return "";
  std::string node = names_->node(event.node), out;
  std::vector<runner::FileCall> calls = std::exchange(file_calls_[node], {});
  while (!calls.empty() && calls.back().is_send) calls.pop_back();  // their events follow
  node.resize(std::max<size_t>(node.size(), 4), ' ');
  for (const runner::FileCall& call : calls) {
    out.append(kNodeColumn, ' ').append(node).append(" call ").append(call.text).append("\n");
  }
  return out;
}

void RunPrinter::print_event(const TraceEvent& event) {
  job_.printer.stream_unflushed(verbose_line(event, *names_, phrases_.predicate, palette_));
}

Blocks RunPrinter::overview(const api::RunOutcome& run) const {
  using enum Summaries::Rows;
  Blocks summary =
      Drawing{summaries_.text(*names_, palette_, has_swarm(run.scenario) ? first : without_tasks)};
  const std::vector<SummaryBar> tasks = summaries_.tasks(names_->groups());
  if (run.result.violations.empty()) {  // the report's rows follow it
    summary = (summary.empty() ? Drawing{"\n"} : summary) + summaries_.clients_row() +
              late_crashes_row(run, tasks);
    if (options_.changes.empty()) summary += stress_row(run);
  }
  const std::string logs = log_rows(run.violation() != nullptr || !run.conclusion.passed());
  summary += Drawing{(summary.empty() && !logs.empty() ? "\n" : "") + logs};
  RunReport report = report_of(job_.registry, run, "the command, which takes a line");
  report.is_brief = true;
  report.verified = true;  // reserves a line for that row, or for a replay's longer result
  const std::string rest =
      header_ + text_of(summary, palette_) + text_of(run_document(report, palette_), palette_);
  return Drawing{overview_text(run, tasks, summaries_.bundled(), rest, palette_)} + summary;
}

Blocks RunPrinter::finish(const api::RunOutcome& run, bool stopped_at_violation) {
  display_.finish();
  file_watch_.reset();
  Blocks shown;
  std::string timeline = describes_ ? summaries_.text(*names_, palette_) : "";
  if (options_.output.is_full_text() && options_.verbose) {
    const std::string idle = idle_timers_text(idle_timers_ + (timer_ ? 1 : 0), palette_);
    job_.printer.stream(idle + std::exchange(timeline, ""));
  } else if (!run.steps.empty() || (run.cause && !options_.timeline)) {
    // The report has the steps instead. A table of the same run stays, without its blank line.
    const auto* summary = summaries_.bundled();
    const bool has_table = summary != nullptr && summary->tabulated_fact() != nullptr && !run.cause;
    timeline.erase(0, has_table ? 1 : timeline.size());
  } else if (describes_ && is_brief_ && !needs_timeline(run)) {
    shown = overview(run);
    timeline = standstill_rows(*standstill_, run.result, palette_);
  } else if (describes_ && !options_.verbose) {
    timeline = story_->text(run.violation()) + standstill_rows(*standstill_, run.result, palette_) +
               timeline;
  }
  shown += Drawing{timeline};
  files_.write_data(run.scenario, run.result, run.names);
  files_.write_folders(run.folders);
  if (!files_.wants_repro()) return shown;
  // A repro ends at its first violation, but a lenient replay goes on after it.
  if (run.violation() && !stopped_at_violation) {
    files_.write_repro(run.scenario, api::run(job_.registry, run.scenario).result, run.cause);
  } else {
    files_.write_repro(run.scenario, run.result, run.cause);
  }
  return shown;
}

}  // namespace ordain::cli
