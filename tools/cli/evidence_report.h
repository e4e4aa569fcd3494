// The evidence of a campaign, as text and as JSON.
#pragma once

#include <string>

#include "tools/cli/fuzz_report.h"

namespace ordain::cli {

std::string evidence_text(const ScenarioOutcome& outcome, const Palette& palette);

// Writes the members "operations" and "liveness".
void write_evidence_members(JsonWriter& out, const Evidence& evidence);

}  // namespace ordain::cli
