// The evidence of a campaign, as text and as JSON.
#pragma once

#include <string>

#include "tools/cli/fuzz_report.h"

namespace ordain::cli {

std::string evidence_text(const Evidence& evidence, uint64_t runs,
                          const std::map<std::string, uint64_t>& probes, const Palette& palette);

// Writes the members "operations" and "liveness".
void write_evidence_members(JsonWriter& out, const Evidence& evidence);

}  // namespace ordain::cli
