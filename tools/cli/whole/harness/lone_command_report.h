// The report of `ordain test` for a lone command, which has no servers, clients or workload.
#pragma once

#include <string>

#include "tools/cli/fuzz_report.h"
#include "tools/cli/whole/harness/report.h"
#include "tools/programs/harness_run.h"

namespace ordain::cli {

class LoneCommandReport final : public TestReport {
 public:
  using TestReport::TestReport;

  std::string while_searching(const api::SavedFailure& saved) override;
  Blocks rows_of_run(const programs::TestRun& test, RunReport run, const std::string& again,
                     bool fails_always) const override;
  Document document_of(const TestOutcome& test, FuzzReport campaign) const override;

 private:
  Blocks failure_text(const api::SavedFailure& saved, bool is_only_one) const;
  ArgumentList campaign_flags(uint64_t runs, const std::string& faults) const;
  Blocks untried_rows(uint64_t runs, const std::string& faults,
                      const std::vector<std::string>& untried) const;
  Blocks next_row(const ArgumentList& flags) const;
  Blocks slowdown_rows(const std::map<std::string, uint64_t>& probes,
                       const ArgumentList& flags) const;
  Blocks log_row(const std::string& folder) const;
};

// Returns whether the campaign has several runs, none of which has passed.
bool fails_always(const ScenarioOutcome& outcome);

}  // namespace ordain::cli
