// What a resume file or shard report says about the campaign that began it.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/explore/campaign/campaign.h"

namespace ordain {

// The header of a resume file: the lines "ordain campaign FORMAT", strategy, first seed and engine,
// then the scenarios. Formats 1 and 2 have the same layout.
struct ResumeHeader {
  explicit ResumeHeader(const std::string& text);

  bool is_resume_file = false;
  std::string strategy, seed, engine;
  std::string campaign;  // what must be equal to resume it
  std::vector<std::string> scenarios;
};

std::string text_in_header(const CampaignScenario& each, const CampaignOptions& options);

std::string resume_head(const std::vector<CampaignScenario>& scenarios,
                        const CampaignOptions& options);

struct SavedCampaign {
  std::string strategy, engine;
  std::vector<std::string> scenarios;
  std::optional<BlockSize> block_size{};  // of reports
  std::optional<uint64_t> first_seed{};
  EngineRules rules() const { return EngineRules::of_engine(engine); }
};

// Reads the header of the campaign's resume file or reports; empty if there are none.
SavedCampaign saved_campaign(const CampaignOptions& options);

}  // namespace ordain
