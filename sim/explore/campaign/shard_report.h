// What a shard of a campaign has found: a file that names the campaign, whole, and has a record for
// each block of runs that is done. A shard that dies goes on from its file; `merge_shards` makes of
// all of them what one machine would have come to.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/explore/campaign/campaign.h"

namespace ordain {

// The campaign and the shard, as they stand at the head of the file. `engine` is the one that began
// the campaign; empty: this one.
std::string shard_head(const std::vector<CampaignScenario>& scenarios,
                       const CampaignOptions& options, BlockSize size, std::string_view engine);

struct ShardHeader {
  Shard shard;
  std::string engine;    // that began the file
  std::string campaign;  // its options and scenarios
  uint64_t memory = 0;   // of a run; not in `campaign`, because its default depends on the machine
  BlockSize block_size = BlockSize::many_runs;
};
// Nothing if `head` is not that of a shard's report. Throws InputError if a newer version wrote it.
std::optional<ShardHeader> read_shard_header(const std::string& file, const std::string& head);
// Whether the shard in `file` is of the same campaign as the other, wherever each found its files.
// Throws like has_same_scenarios.
bool is_same_campaign(const std::string& file, const ShardHeader& found, const ShardHeader& other);
std::vector<std::string> scenario_texts(const ShardHeader& header);
// Returns the options in which the two campaigns differ, such as "--runs"; empty if there is none.
std::string differing_options(const ShardHeader& found, const ShardHeader& other);

// Reads only the first bytes of the file.
bool begins_like_shard_report(const std::string& path);
std::string shard_name(const Shard& shard);  // "shard 3/8"

// The number of an empty block, with which a shard that has only a time limit says that it is done.
inline constexpr uint64_t kEndOfShard = UINT64_MAX;

struct BlockReport {
  uint64_t scenario = 0;
  uint64_t block = 0;
  int64_t wall_ms = 0;
  ScenarioOutcome outcome{};
  ProgramHashes program{};  // those that no earlier block of the file has
};
std::string encode_block(const BlockReport& block);
BlockReport decode_block(std::string_view bytes, std::string_view file_engine = "");

struct MergedCampaign {
  std::vector<CampaignScenario> scenarios;
  CampaignOptions options;
  CampaignOutcome outcome;
  std::string engine{};                             // that began it
  std::map<std::string, ProgramHashes> programs{};  // by the file of each shard that has runs
};

// Loads the scenario `path` from its text in the file `report`, and finds its inputs.
using ReportedScenarioLoader = std::function<Scenario(
    const std::string& text, const std::string& path, const std::string& report)>;

// Throws InputError where the files are not of one campaign, or a part of it is missing. With
// only a time limit, an unfinished shard is an objection. A shard may be there more than once.
MergedCampaign merge_shards(const std::vector<std::string>& files, const Registry& registry,
                            const ReportedScenarioLoader& load = {});

}  // namespace ordain
