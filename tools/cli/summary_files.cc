#include "tools/cli/summary_files.h"

#include <cstdio>

#include "tools/cli/options/program_options.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

SummaryFiles::SummaryFiles(const std::string& page, const std::string& junit) {
  if (!page.empty()) {
    page_.emplace("--report", page);
    chart_library_ = report::read_chart_library();
  }
  if (!junit.empty()) junit_.emplace("--junit", junit);
}

void SummaryFiles::write_page(const std::string& title, api::Status status,
                              const std::string& summary, const std::vector<std::string>& notes,
                              const report::MeasuredRows& rows) {
  if (!page_) return;
  report::PlotPage page = report::metrics_page(rows);
  page.title = title;
  page.status = status;
  page.summary = summary;
  page.notes = notes;
  page_->write(report::plot_page_html(page, chart_library_));
  page_->close();
}

void SummaryFiles::write_xml(const std::string& junit) {
  if (!junit_) return;
  junit_->write(junit);
  junit_->close();
}

void SummaryFiles::write_junit(const api::RunOutcome& run, const std::string& command) {
  const auto again = [&](uint64_t) { return command; };
  if (!junit_) return;
  JunitSuite suite = junit_suite(run.scenario, run.conclusion, 1, run.result.probes, again);
  skip_switched_off_cases(suite, run.scenario, bound_registry());
  write_junit({suite});
}

void write_csv(const std::string& line) {
  write_to(stdout, std::string_view(line).substr(0, line.size() - 2));
  std::fputc('\r', stdout);  // write_to() would escape it
  write_to(stdout, "\n");
}

void write_csv(const report::MeasuredRows& rows) {
  write_csv(report::csv_heading(rows.keys));
  for (size_t i = 0; i < rows.runs.size(); ++i) {
    write_csv(report::csv_row(rows.values[i], *rows.runs[i]));
  }
}

}  // namespace ordain::cli
