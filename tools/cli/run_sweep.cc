// `run --sweep`, and `run --format csv` over seeds.
#include "sim/base/text.h"
#include "sim/explore/campaign/worker_runs.h"
#include "sim/run/export/event_text.h"
#include "tools/api/requests.h"
#include "tools/api/seeds.h"
#include "tools/api/system_scenarios.h"
#include "tools/cli/compare_report.h"
#include "tools/cli/paragraph.h"
#include "tools/cli/progress.h"
#include "tools/cli/reports/failed_variant.h"
#include "tools/cli/reports/json_report.h"
#include "tools/cli/run_job.h"

namespace ordain::cli {
namespace {

api::SweepKey parse_sweep_key(const std::string& text) {
  const size_t equals = text.find('=');
  const auto refuse = [&](const std::string& message) {
    throw InputError("--sweep " + shortened(text, 60),
                     Problem{"", message, "such as loss=1%,5%,20% or nodes=3,5", ""});
  };
  if (equals == 0 || equals == std::string::npos) refuse("expected KEY=VALUE,VALUE,...");
  api::SweepKey key{text.substr(0, equals), split_at_commas(text.substr(equals + 1))};
  if (key.pointer == "seed" || key.pointer == "protocol") key.pointer.insert(0, "/");
  for (const std::string& value : key.values) {
    if (value.empty()) refuse("a value is empty");
  }
  return key;
}

class SweepReport {
 public:
  SweepReport(const RunJob& job, const std::vector<api::SweepKey>& keys,
              const api::SweepOutcome& outcome)
      : job_(job), outcome_(outcome), palette_(job.palette) {
    for (const api::SweepKey& key : keys) rows_.keys.push_back(key.pointer);
    for (const api::SweepPoint& point : outcome.points) {
      rows_.values.push_back(point.values);
      rows_.runs.push_back(&point.measured);
    }
    summary_ = runs_summary(job.loaded().name, job.seeds(), rows_.runs, outcome.conclusion);
  }

  Document document() const {
    Blocks out;
    if (const api::SweepPoint* point = first_failing()) {
      const std::string& heading = point->measured.heading;
      out = row("first", (heading.empty() ? "" : heading + ", ") + failure(*point)) +
            reproduce_row(command(*point));
    }
    if (!outcome_.points.empty()) out += Gap{} + table_blocks();
    for (const std::string& note : notes()) out += Paragraph{note};
    return {with_summary(outcome_.conclusion, summary_), out};
  }

  void write(JsonWriter& out, int64_t wall_ms) const {
    out.field("scenario", job_.loaded().name);
    out.field("first_seed", std::to_string(job_.seeds().first));
    out.field("last_seed", std::to_string(job_.seeds().last));
    out.field("outage_ns", job_.command.outage());
    out.field("keys", rows_.keys);
    write_objects(out, "points", outcome_.points, [&](const api::SweepPoint& point) {
      out.field("values", point.values);
      write_measurements(out, point.measured);
      write_failed_seeds(out, point.runs);
      if (point.runs.conclusion.first_of_a_run() != nullptr) out.field("reproduce", command(point));
    });

    out.field("interrupted", outcome_.status == api::Status::interrupted);
    out.field("wall_ms", wall_ms);
  }

  std::vector<JunitSuite> suites() const {
    std::vector<JunitSuite> out;
    for (const api::SweepPoint& point : outcome_.points) {
      out.push_back(junit_suite(job_.registry, point.scenario, point.runs.conclusion,
                                point.runs.runs, point.runs.probes,
                                [&](uint64_t seed) { return command(point, seed); }));
      if (!point.values.empty()) out.back().name += " " + point.measured.heading;
    }
    return out;
  }

  const report::MeasuredRows& rows() const { return rows_; }

 private:
  static std::string failure(const api::SweepPoint& point) {
    return failed_run_text(*point.runs.conclusion.first_of_a_run());
  }

  // Returns a point that accounts for the exit status, or null.
  const api::SweepPoint* first_failing() const {
    const api::SweepPoint* any = nullptr;
    for (const api::SweepPoint& point : outcome_.points) {
      if (point.runs.conclusion.first_of_a_run() == nullptr) continue;
      if (point.runs.status == outcome_.status) return &point;
      if (any == nullptr) any = &point;
    }
    return any;
  }

  std::string command(const api::SweepPoint& point, std::optional<uint64_t> seed = {}) const {
    if (!seed) seed = point.runs.conclusion.first_of_a_run()->seed;
    CommandLine out = job_.seed_command(*seed);
    for (const std::string& setting : point.settings) out = out.with("--set", setting);
    return (point.runs.nondeterministic.empty() ? out : out.with("--verify")).text();
  }

  std::vector<std::string> notes() const {
    std::vector<std::string> out;
    for (const api::SweepPoint& point : outcome_.points) {
      if (point.measured.left_out.empty()) continue;
      const std::string note = left_out_text(point.measured.protocol, point.measured);
      if (std::find(out.begin(), out.end(), note) == out.end()) out.push_back(note);
    }
    return out;
  }

  // Breaks each heading at its last blank or slash: "latency" above "p50".
  static Cells with_two_line_heading(Cells table) {
    std::vector<std::string> above;
    for (std::string& heading : table[0]) {
      const size_t cut = heading.find_last_of(" /");
      const bool whole = cut == std::string::npos || cut == 0;
      above.push_back(whole ? "" : heading.substr(0, cut));
      if (!whole) heading.erase(0, heading[cut] == ' ' ? cut + 1 : cut);
    }
    table.insert(table.begin(), above);
    return table;
  }

  // If the table is too wide for a terminal, it has row numbers, and a list has their values.
  Blocks table_blocks() const {
    Cells cells = report::summary_table(rows_);
    Blocks whole = Table{cells};
    std::string legend;
    const bool is_too_wide = table_width(with_two_line_heading(cells)) > palette_.width();
    for (size_t i = 0; is_too_wide && i < cells.size(); ++i) {
      cells[i].erase(cells[i].begin() + 1, cells[i].begin() + rows_.keys.size());
      cells[i][0] = i == 0 ? "" : fmt::format("#{}", i);
      if (i > 0) legend += hanging(palette_, cells[i][0] + "  ", rows_.runs[i - 1]->heading, 4);
    }
    return std::move(whole).only_in(Medium::file) +
           (Table{with_two_line_heading(cells), 2} + Gap{} + Drawing{legend})
               .only_in(Medium::terminal);
  }

  const RunJob& job_;
  const api::SweepOutcome& outcome_;
  Palette palette_;
  report::MeasuredRows rows_;
  std::string summary_;
};

}  // namespace

Report run_sweep(RunJob& job) {
  const Stopwatch stopwatch;
  const ScenarioOptions& source = job.command.scenario;
  api::SweepOptions options{{}, job.seeds(), job.command.outage(), job.command.verify};
  for (const std::string& text : job.command.sweep) options.keys.push_back(parse_sweep_key(text));
  options.load = [&](const std::vector<std::string>& more) {
    ScenarioRequest request = source.request;
    request.add_settings(more, "--sweep");
    return api::load_for_seed(job.registry, source.path, request, source.inputs, "", job.warn);
  };
  const bool by_seed = options.keys.empty();
  if (by_seed) {
    options.on_run = [&](uint64_t seed, const api::Measurements& run) {
      if (seed == job.seeds().first) job.printer.stream_csv(report::csv_heading({"seed"}));
      job.printer.stream_csv(report::csv_row({std::to_string(seed)}, run));
    };
  }
  ProgressDisplay display(job.output.quiet || (by_seed && is_terminal(stdout)), job.warn);
  options.control = display.control();
  const api::SweepOutcome outcome =
      api::sweep_in(in_jobs(job.jobs), job.registry, job.loaded(), options);
  display.finish();

  const SweepReport report(job, options.keys, outcome);
  if (job.output.format == "csv" && !by_seed) stream_csv(job.printer, report.rows());
  Report out =
      job.report(report.document(), [&](JsonWriter& json) { report.write(json, stopwatch.ms()); });
  out.add(job.warnings_of(outcome.warnings, outcome.conclusion));
  job.files->add_page(out, job.loaded().name, report.rows());
  job.files->add_junit(out, "ordain run", [&] { return report.suites(); });
  return out;
}

}  // namespace ordain::cli
