// The rows of a run's report that say what its properties checked and observed.
#pragma once

#include <string>

#include "tools/cli/run_report.h"

namespace ordain::cli {

// Names the best-known safety properties of the run, and counts the others.
std::string safety_text(const RunReport& report);
std::string liveness_text(const RunReport& report);
// Returns the properties that a Byzantine server has switched off.
std::vector<std::string> unchecked_properties(const RunReport& report);
Blocks unchecked_row(const std::vector<std::string>& properties);
// Describes each probe, with its count.
Blocks coverage_rows(const RunReport& report);

}  // namespace ordain::cli
