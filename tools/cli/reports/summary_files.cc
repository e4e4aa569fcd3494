#include "tools/cli/reports/summary_files.h"

namespace ordain::cli {

SummaryFiles::SummaryFiles(const std::string& page, const std::string& junit) {
  if (!page.empty()) {
    page_.emplace("--report", page);
    chart_library_ = report::read_chart_library();
  }
  if (!junit.empty()) junit_.emplace("--junit", junit);
}

void SummaryFiles::add_page(Report& to, const std::string& title,
                            const report::MeasuredRows& rows) {
  if (!page_) return;
  to.add_file(page_, [this, title, plots = report::metrics_plots(rows)](const Document& whole) {
    return report::plot_page_html(title, whole, plots, chart_library_);
  });
}

void SummaryFiles::add_junit(Report& to, const std::string& command,
                             const std::function<std::vector<JunitSuite>()>& suites) {
  if (!junit_) return;
  to.add_file(junit_, [command, all = suites()](const Document& whole) {
    return junit_of(whole, command, all);
  });
}

void SummaryFiles::add_junit(Report& to, const RunReport& run) {
  add_junit(to, "ordain run", [&] {
    return std::vector{junit_suite(run.registry, run.scenario, run.conclusion, 1, run.result.probes,
                                   [&](uint64_t) { return run.replay; })};
  });
}

std::string junit_of(const Document& document, const std::string& name,
                     std::vector<JunitSuite> suites) {
  std::map<std::pair<size_t, uint64_t>, Blocks> steps;  // by scenario and fingerprint
  for (const report::Block& block : document.blocks) {
    const auto* list = std::get_if<StepList>(&block.content);
    if (list == nullptr) continue;
    // The nodes and values of a shrunk run may differ from those of the found one.
    const Violation& violation = list->steps.violation;
    const Paragraph reason{list->remark.empty() ? "" : "After shrinking: " + violation.reason};
    steps.try_emplace({list->scenario, violation.fingerprint}, reason + Blocks(*list));
  }
  bool has_failure = false;
  for (size_t i = 0; i < suites.size(); ++i) {
    for (JunitCase& each : suites[i].cases) {
      has_failure |= !each.failure.empty();
      if (const auto found = steps.find({i, each.fingerprint}); found != steps.end())
        each.details += "\n\n" + text_of(found->second, {});
    }
  }
  if (suites.empty()) suites.push_back({name, "", {}});
  JunitSuite& first = suites.front();
  const Conclusion& conclusion = document.conclusion;
  if (!has_failure && !conclusion.passed())
    first.cases.push_back(
        {"verdict", fmt::format("{}: {}", document.verdict(), conclusion.summary), "", ""});
  first.output = text_of(document, {}, Medium::file);
  for (const std::string& warning : document.warnings) first.errors += "warning: " + warning + "\n";
  return junit_xml(name, suites);
}

void stream_csv(Printer& printer, const report::MeasuredRows& rows) {
  printer.stream_csv(report::csv_heading(rows.keys));
  for (size_t i = 0; i < rows.runs.size(); ++i)
    printer.stream_csv(report::csv_row(rows.values[i], *rows.runs[i]));
}

}  // namespace ordain::cli
