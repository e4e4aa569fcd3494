// The results of a run's actions (sim/core/job_result.h), in its report.
#pragma once

#include <map>
#include <string>

#include "sim/base/bytes.h"
#include "sim/base/json_writer.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

// Returns the outputs that are not results.
std::map<std::string, Bytes> saved_files(const std::map<std::string, Bytes>& outputs);

// Returns the first elements of the last results, or else the largest counts of a saved
// table such as a word count; "" if there is neither.
std::string job_results_text(const std::map<std::string, Bytes>& outputs, const Palette& palette);
// Returns the same in at most two lines.
std::string brief_job_results(const std::map<std::string, Bytes>& outputs, const Palette& palette);
// Writes the member "results", if there is a result.
void write_job_results(JsonWriter& out, const std::map<std::string, Bytes>& outputs);

}  // namespace ordain::cli
