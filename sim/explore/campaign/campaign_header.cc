#include "sim/explore/campaign/campaign_header.h"

#include <sstream>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/record_file.h"
#include "sim/explore/campaign/shard_report.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/request/requested_faults.h"
#include "sim/scenario/saved_inputs.h"
#include "sim/scenario/swarm/default_swarm.h"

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

std::string resume_head(const std::vector<CampaignScenario>& scenarios,
                        const CampaignOptions& options) {
  std::string out = "ordain campaign 2\n" + options.strategy + "\n" +
                    std::to_string(options.first_seed) + "\n" + std::string(kEngineVersion) + "\n";
  for (const CampaignScenario& each : scenarios) out += options.saved_text(each.scenario.tree);
  return out;
}

SavedCampaign saved_campaign(const CampaignOptions& options) {
  if (options.report.empty()) {
    const ResumeHeader header(read_records(options.resume).head);
    return {header.strategy, header.engine, header.scenarios, {}, parse_u64(header.seed)};
  }
  const std::string& report = options.peer_report.empty() ? options.report : options.peer_report;
  const auto header = read_shard_header(report, read_records(report).head);
  if (!header) return {};
  WireReader campaign(header->campaign);
  const std::string strategy = campaign.text();
  campaign.number();  // the runs
  return {strategy, header->engine, scenario_texts(*header), header->block_size, campaign.number()};
}

void keep_saved_swarms(std::vector<CampaignScenario>& scenarios, const Registry& registry,
                       const CampaignOptions& options) {
  const SavedCampaign saved = saved_campaign(options);
  if (saved.engine == kEngineVersion || saved.scenarios.size() != scenarios.size()) return;
  for (size_t i = 0; i < scenarios.size(); ++i) {
    Scenario& own = scenarios[i].scenario;
    try {
      Value written = own.unexpanded ? *own.unexpanded : Value();
      const Scenario begun = restore_old_selection(written, saved.rules())
                                 ? read_scenario(written, own.source, registry)
                                 : own;
      std::optional<Value> tree = with_saved_expansion(begun, read_json(saved.scenarios[i], ""));
      if (!tree || !compare_saved(saved.scenarios[i], options.saved_text(*tree)).same) continue;
      if (write_value_inline(*tree) == write_value_inline(own.tree)) continue;
      scenarios[i].is_as_given = false;
      own = read_scenario(std::move(*tree), own.source, registry);
    } catch (const InputError&) {  // run_campaign() refuses the file
    }
  }
}

}  // namespace ordain
