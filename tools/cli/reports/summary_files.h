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
  void add_page(Report& to, const std::string& title, const report::MeasuredRows& rows);
  void add_junit(Report& to, const std::string& command,
                 const std::function<std::vector<JunitSuite>()>& suites);
  void add_junit(Report& to, const RunReport& run);

 private:
  std::string chart_library_;
  std::optional<OutputFile> page_, junit_;
};

// Returns JUnit XML that has the document's text and warnings, and each failure's steps. It has a
// failure exactly if the document has not passed.
std::string junit_of(const Document& document, const std::string& name,
                     std::vector<JunitSuite> suites);
void stream_csv(Printer& printer, const report::MeasuredRows& rows);

}  // namespace ordain::cli
