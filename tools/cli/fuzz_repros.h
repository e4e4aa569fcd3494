// Forwarding header.
#pragma once

#include "tools/api/save_failures.h"
#include "tools/cli/fuzz_report.h"
#include "tools/process/interrupt.h"

namespace ordain::cli {

using api::ReproFolder, api::ReproOptions;

inline std::vector<SavedFailure> save_failures(const std::vector<CampaignScenario>& scenarios,
                                               const Registry& registry, CampaignOutcome& outcome,
                                               const ReproOptions& options) {
  return api::save_failures(scenarios, registry, outcome, options, {interrupted});
}

}  // namespace ordain::cli
