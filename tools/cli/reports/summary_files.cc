#include "tools/cli/reports/summary_files.h"

namespace ordain::cli {

SummaryFiles::SummaryFiles(const std::string& page, const std::string& junit) {
  if (!page.empty()) {
    page_.emplace("--report", page);
    chart_library_ = report::read_chart_library();
  }
  if (!junit.empty()) junit_.emplace("--junit", junit);
}

void SummaryFiles::add_page(Report& to, const std::function<report::PlotPage()>& page) {
  if (!page_) return;
  to.add_file(page_, [this, made = page()](const Document&) {
    return report::plot_page_html(made, chart_library_);
  });
}

void SummaryFiles::add_junit(Report& to, const RunReport& run) {
  add_junit(to, [&] {
    return std::vector{checked_suite(run.registry, run.scenario, run.conclusion, 1,
                                     run.result.probes, [&](uint64_t) { return run.replay; })};
  });
}

report::PlotPage summary_page(const std::string& title, api::Status status,
                              const std::string& summary, const std::vector<std::string>& notes,
                              const report::MeasuredRows& rows) {
  report::PlotPage page = report::metrics_page(rows);
  page.title = title;
  page.status = status;
  page.summary = summary;
  page.notes = notes;
  return page;
}

JunitSuite checked_suite(const Registry& registry, const Scenario& scenario,
                         const Conclusion& conclusion, uint64_t runs,
                         const std::map<std::string, uint64_t>& probes,
                         const std::function<std::string(uint64_t)>& command) {
  JunitSuite out = junit_suite(scenario, conclusion, runs, probes, command);
  skip_switched_off_cases(out, scenario, registry);
  return out;
}

void stream_csv(Printer& printer, const report::MeasuredRows& rows) {
  printer.stream_csv(report::csv_heading(rows.keys));
  for (size_t i = 0; i < rows.runs.size(); ++i)
    printer.stream_csv(report::csv_row(rows.values[i], *rows.runs[i]));
}

}  // namespace ordain::cli
