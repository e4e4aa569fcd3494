// The evidence of a campaign, as text and as JSON.
#pragma once

#include <string>

#include "tools/cli/fuzz_report.h"

namespace ordain::cli {

Blocks evidence_rows(const Evidence& evidence, uint64_t runs,
                     const std::map<std::string, uint64_t>& probes);

// These two name the runs that --time abandoned, if there are any.
Blocks unfinished_row(const std::vector<std::string>& seeds);
void write_unfinished(JsonWriter& out, const std::vector<std::string>& seeds);

// Writes the members "operations" and "liveness".
void write_evidence_members(JsonWriter& out, const Evidence& evidence);
void write_type_counts(JsonWriter& out, const Evidence& evidence);
void write_probes(JsonWriter& out, const std::map<std::string, uint64_t>& probes,
                  const Evidence& evidence);

// Returns each known failure with its count of `unit`, even if that is 0.
std::string known_failures_text(const std::map<std::string, uint64_t>& counts, const char* unit);

}  // namespace ordain::cli
