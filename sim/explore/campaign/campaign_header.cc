#include "sim/explore/campaign/campaign_header.h"

#include <sstream>

#include "sim/base/text.h"
#include "sim/explore/campaign/record_file.h"
#include "sim/explore/campaign/shard_report.h"
#include "sim/explore/campaign/wire.h"
#include "sim/run/engine_version.h"

namespace ordain {

ResumeHeader::ResumeHeader(const std::string& text) {
  std::istringstream in(text);
  std::string mark;
  for (std::string* line : {&mark, &strategy, &seed, &engine}) std::getline(in, *line);
  is_resume_file = mark.starts_with("ordain campaign ") && in.good();
  campaign = strategy + "\n" + seed;
  for (std::string line; std::getline(in, line);) {
    if (scenarios.empty() || line.starts_with('{'))
      scenarios.emplace_back();  // inner lines are indented
    scenarios.back() += line + "\n";
  }
}

std::string text_in_header(const CampaignScenario& each, const CampaignOptions& options) {
  return each.saved_text.empty() ? options.saved_text(each.scenario.tree) : each.saved_text;
}

std::string resume_head(const std::vector<CampaignScenario>& scenarios,
                        const CampaignOptions& options) {
  std::string out = "ordain campaign 2\n" + options.strategy + "\n" +
                    std::to_string(options.first_seed) + "\n" + std::string(kEngineVersion) + "\n";
  for (const CampaignScenario& each : scenarios) out += text_in_header(each, options);
  return out;
}

SavedCampaign saved_campaign(const CampaignOptions& options) {
  if (options.report.empty()) {
    const ResumeHeader header(read_head_record(options.resume));
    if (!header.is_resume_file) return {};
    return {header.strategy, header.engine, header.scenarios, {}, parse_u64(header.seed)};
  }
  const std::string& report = options.peer_report.empty() ? options.report : options.peer_report;
  const auto header = read_shard_header(report, read_head_record(report));
  if (!header) return {};
  WireReader campaign(header->campaign);
  const std::string strategy = campaign.text();
  campaign.number();  // the runs
  return {strategy, header->engine, scenario_texts(*header), header->block_size, campaign.number()};
}

}  // namespace ordain
