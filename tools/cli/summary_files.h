// The files that summarise several runs: --report and --junit. They are opened before the first
// run and written after the last.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/explore/campaign/junit.h"
#include "tools/files/output_file.h"
#include "tools/report/metrics.h"

namespace ordain::cli {

class SummaryFiles {
 public:
  // An empty path asks for no file. Throws InputError.
  SummaryFiles(const std::string& page, const std::string& junit);

  bool wants_page() const { return page_.has_value(); }
  bool wants_junit() const { return junit_.has_value(); }
  // Each does nothing unless its file was asked for.
  void write_page(const std::string& title, api::Status status, const std::string& summary,
                  const std::vector<std::string>& notes, const report::MeasuredRows& rows);
  void write_junit(const std::vector<JunitSuite>& suites) {
    write_xml(junit_xml("ordain run", suites));
  }
  void write_xml(const std::string& junit);
  void write_junit(const api::RunOutcome& run, const std::string& command);

 private:
  std::string chart_library_;
  std::optional<OutputFile> page_, junit_;
};

// Print CSV to stdout, with its CR LF line ends.
void write_csv(const std::string& line);
void write_csv(const report::MeasuredRows& rows);

}  // namespace ordain::cli
