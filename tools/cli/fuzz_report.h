// What a campaign has found: for people, and as one JSON object.
#pragma once

#include <ordain/fuzz.h>

#include <optional>
#include <string>
#include <vector>

#include "sim/explore/campaign/campaign.h"
#include "sim/explore/campaign/conclude.h"
#include "tools/cli/document_text.h"

namespace ordain::cli {

using api::SavedFailure;

struct CampaignCommand;

struct FuzzReport {
  const Registry& registry;
  const std::vector<CampaignScenario>& scenarios;
  const CampaignOutcome& outcome;
  const std::vector<SavedFailure>& failures;
  const CampaignOptions& options;
  Conclusion conclusion = conclude(outcome);
  const CampaignCommand* command = nullptr;  // of `fuzz` or `merge`
  bool runs_earlier_build = false;
  // Shows the run of a campaign that has no other, with its steps. No row then counts runs.
  std::optional<Blocks> only_run{};
};

void write_size(JsonWriter& out, std::string_view key, const std::optional<StoryCounts>& counts,
                std::optional<uint64_t> steps);

// Returns the failures that are no part of another one, the unexpected violations first.
std::vector<const SavedFailure*> primary_failures(const FuzzReport& report);

Document fuzz_document(const FuzzReport& report);
void write_members(JsonWriter& out, const FuzzReport& report);  // into an open object

}  // namespace ordain::cli
