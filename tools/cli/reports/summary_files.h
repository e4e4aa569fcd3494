// The files that summarise several runs: --report and --junit. They are opened before the first
// run and written after the last.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/cli/run_report.h"
#include "tools/files/output_file.h"
#include "tools/report/junit.h"
#include "tools/report/metrics.h"

namespace ordain::cli {

class SummaryFiles {
 public:
  // An empty path asks for no file. Throws InputError.
  SummaryFiles(const std::string& page, const std::string& junit);

  // Each adds its file to the report, if that file was asked for.
  void add_page(Report& to, const std::function<report::PlotPage()>& page);
  void add_xml(Report& to, const std::function<std::string()>& junit) {
    if (junit_) to.add_file(junit_, [text = junit()](const Document&) { return text; });
  }
  void add_junit(Report& to, const std::function<std::vector<JunitSuite>()>& suites) {
    add_xml(to, [&] { return junit_xml("ordain run", suites()); });
  }
  void add_junit(Report& to, const RunReport& run);

 private:
  std::string chart_library_;
  std::optional<OutputFile> page_, junit_;
};

report::PlotPage summary_page(const std::string& title, api::Status status,
                              const std::string& summary, const std::vector<std::string>& notes,
                              const report::MeasuredRows& rows);
// Marks the properties that a Byzantine server switches off as skipped.
JunitSuite checked_suite(const Registry& registry, const Scenario& scenario,
                         const Conclusion& conclusion, uint64_t runs,
                         const std::map<std::string, uint64_t>& probes,
                         const std::function<std::string(uint64_t)>& command);
void stream_csv(Printer& printer, const report::MeasuredRows& rows);

}  // namespace ordain::cli
