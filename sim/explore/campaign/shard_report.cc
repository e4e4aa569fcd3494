#include "sim/explore/campaign/shard_report.h"

#include <algorithm>
#include <exception>
#include <filesystem>
#include <fstream>
#include <map>
#include <set>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/account_wire.h"
#include "sim/explore/campaign/campaign_header.h"
#include "sim/explore/campaign/record_file.h"
#include "sim/explore/campaign/same_campaign.h"
#include "sim/explore/campaign/storms.h"
#include "sim/explore/campaign/system_campaign.h"
#include "sim/explore/campaign/tally.h"
#include "sim/explore/campaign/wire.h"
#include "sim/run/engine_version.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/repro.h"

namespace ordain {
namespace {

constexpr const char* kMark = "ordain shard 1";
constexpr const char* kMarkOfSingleRuns = "ordain shard 2";  // the same, with BlockSize::one_run
constexpr std::string_view kMarkOfAnyVersion = "ordain shard ";

ShardHeader read_head(const std::string& file, const std::string& text) {
  if (std::optional<ShardHeader> header = read_shard_header(file, text)) return *header;
  throw InputError(
      file, Problem{"", "this is not a shard report", "a file written by fuzz --report", ""});
}

// Returns the first run of the block with this number, by binary search.
uint64_t first_run_of_block(uint64_t number) {
  uint64_t run = 0;
  for (uint64_t step = uint64_t{1} << 62; step > 0; step /= 2) {
    if (block_of(run + step).number <= number) run += step;
  }
  return block_of(run).first;
}

// ShardHeader::campaign, decoded.
struct ReportedCampaign {
  explicit ReportedCampaign(const std::string& bytes) {
    WireReader in(bytes);
    options.strategy = in.text();
    options.runs = in.number();
    options.first_seed = in.number();
    options.until_failure = in.number() != 0;
    options.workers.time.ns = static_cast<int64_t>(in.number());
    options.workers.memory = in.number();
    in.list([&] {
      paths.push_back(in.text());
      texts.push_back(in.text());
    });
    roles.resize(texts.size());
    for (size_t i = 1; i < roles.size() && !in.at_end(); ++i) {  // since engine 0.12
      const uint64_t role = in.number();
      if (role > static_cast<uint64_t>(ScenarioRole::mutant_scenario))
        throw std::out_of_range("no such role");
      roles[i] = static_cast<ScenarioRole>(role);
    }
    scopes.resize(texts.size());
    for (size_t i = 0; i < scopes.size() && !in.at_end(); ++i) {  // since engine 0.14
      scopes[i].is_whole_system = in.number() != 0;
      scopes[i].size_advice = in.text();
    }
    marks_its_end = !in.at_end();  // since engine 0.15
    for (size_t i = 0; marks_its_end && i < scopes.size(); ++i)
      scopes[i].has_options = in.number() != 0;
  }

  CampaignOptions options;
  std::vector<std::string> paths, texts;  // of its scenarios
  std::vector<ScenarioRole> roles;
  struct Scope {
    bool is_whole_system = false, has_options = false;
    std::string size_advice{};
  };
  std::vector<Scope> scopes;   // as in CampaignScenario
  bool marks_its_end = false;  // with kEndOfShard
};

// All blocks of all files, in the order of their runs.
class Shards {
 public:
  void read(const std::string& file) {
    const Records records = read_records(file);
    const ShardHeader head = read_head(file, records.head);
    if (heads_.empty()) {
      of_ = head.shard.of;
    } else if (!is_same_campaign(file, head, heads_.front().second)) {
      const std::string options = differing_options(head, heads_.front().second);
      throw InputError(
          file,
          Problem{"", "this shard belongs to a different campaign from " + heads_.front().first,
                  "they differ in " + (options.empty() ? "their scenarios" : options),
                  "remove one of the two"});
    }
    if (heads_.empty() || head.campaign != heads_.back().second.campaign) {
      heads_.emplace_back(file, head);
    }
    memory_ = std::min(memory_, head.memory);
    const ReportedCampaign campaign(head.campaign);
    bool has_ended = !campaign.marks_its_end, has_runs = false;
    int64_t wall_ms = 0;
    for (const std::string& record : records.items) {
      BlockReport block = decode_block(record, head.engine);
      if (campaign.marks_its_end) has_ended = block.block == kEndOfShard;
      if (block.block == kEndOfShard) continue;
      if (block.scenario >= campaign.texts.size()) throw std::out_of_range("no such scenario");
      if (head.block_size == BlockSize::one_run) block.outcome.span = block.block + 1;
      has_runs |= block.outcome.runs > 0;
      for (const DistinctFailure& failure : block.outcome.failures) {
        refuse_newer_engine(file, failure.first.engine);  // it may have continued an older file
      }
      programs_[file].merge(block.program);
      wall_ms += block.wall_ms;
      // A time limit may have cut the block short in one of two reports of this shard.
      ScenarioOutcome& kept = blocks_[{block.scenario, block.block}];
      if (block.outcome.runs >= kept.runs) kept = std::move(block.outcome);
    }
    there_.insert(head.shard.number);
    std::error_code none;
    if (has_ended && has_runs && records.bytes == std::filesystem::file_size(file, none))
      finished_.insert(head.shard.number);
    longest_ms_ = std::max(longest_ms_, wall_ms);
  }

  MergedCampaign merge(const ReportedScenarioLoader& load);

 private:
  CampaignScenario load_scenario_at(size_t index, const ReportedScenarioLoader& load) const;
  [[noreturn]] void missing(const Shard& shard, const std::string& what) const;
  void add_all(const MergedCampaign& merged, SystemRange system, std::vector<Tally>& tallies) const;
  void add_in_order(const MergedCampaign& merged, SystemRange system,
                    std::vector<Tally>& tallies) const;

  std::vector<std::pair<std::string, ShardHeader>> heads_;  // with their files
  uint32_t of_ = 1;
  uint64_t memory_ = UINT64_MAX;  // the least, under which every exhausted run is exhausted again
  std::set<uint32_t> there_;      // the shards that have a report
  std::set<uint32_t> finished_;   // those whose report has runs, and is not cut short
  std::map<std::pair<uint64_t, uint64_t>, ScenarioOutcome> blocks_;
  std::map<std::string, ProgramHashes> programs_;
  int64_t longest_ms_ = 0;  // of any shard
};

void Shards::missing(const Shard& shard, const std::string& what) const {
  throw InputError("merge", Problem{"", shard_name(shard) + " " + what,
                                    "rerun that shard: the same command, with --shard " +
                                        std::to_string(shard.number) + "/" +
                                        std::to_string(shard.of) + " and its own --report",
                                    ""});
}

// Today's rules may refuse what the shard's engine has run, such as a table that is in doubt.
Scenario load_as_run(const ReportedScenarioLoader& load, const std::string& text,
                     const std::string& path, const std::string& file,
                     const std::string& engine) try {
  return load(text, path, file);
} catch (const InputError&) {
  const EngineRules rules = EngineRules::of_engine(engine);
  Value tree = read_json(text, path);
  if (!rules.are_old() || !tree.is(Value::Kind::object) || tree.find("fault_semantics") != nullptr)
    throw;
  tree.set("fault_semantics", Value::string(std::string(rules.name())));
  return load(write_value(tree), path, file);
}

// Each shard says where it found the inputs; one that still finds them is enough.
CampaignScenario Shards::load_scenario_at(size_t index, const ReportedScenarioLoader& load) const {
  std::exception_ptr first_error;
  for (const auto& [file, head] : heads_) {
    const ReportedCampaign campaign(head.campaign);
    const std::string& path = campaign.paths[index];
    try {
      return {load_as_run(load, campaign.texts[index], path, file, head.engine), path};
    } catch (const InputError&) {
      if (!first_error) first_error = std::current_exception();
    }
  }
  std::rethrow_exception(first_error);
}

// With only a time limit, any block may be missing.
void Shards::add_all(const MergedCampaign& merged, SystemRange system,
                     std::vector<Tally>& tallies) const {
  bool has_ended = false;
  for (const auto& [place, outcome] : blocks_) {
    const uint64_t i = place.first;
    if (i < system.first || i >= system.end) continue;
    if (has_ended && merged.scenarios[i].role == ScenarioRole::mutant_scenario) return;
    tallies[i].add(outcome);
    has_ended |= ends_system(outcome, merged.options);
  }
}

// Where the runs were limited, each block has to be there, up to the first failure if that ends it.
void Shards::add_in_order(const MergedCampaign& merged, SystemRange system,
                          std::vector<Tally>& tallies) const {
  std::set<std::tuple<bool, uint64_t, size_t>> open;  // whether it runs last, run, scenario
  for (size_t i = system.first; i < system.end; ++i)
    open.emplace(merged.scenarios[i].role == ScenarioRole::mutant_scenario, 0, i);
  StormCount storms;
  for (size_t i = 0; i < system.end; ++i)
    storms.add_scenario(system_range(merged.scenarios, i), merged.scenarios[i].role);
  bool has_ended = false;
  while (!open.empty()) {
    const auto [is_last, run, i] = open.extract(open.begin()).value();
    const ScenarioRole role = merged.scenarios[i].role;
    if (run >= runs_of_role(role, merged.options.runs)) continue;
    if (stops_at_violation(role, merged.options) &&
        (has_ended || ends_search(tallies[i].outcome())))
      continue;
    const Block block = block_of(run, merged.outcome.block_size);
    if (storms.excludes(i, block.number)) continue;
    const auto found = blocks_.find({i, block.number});
    if (found == blocks_.end())
      missing({static_cast<uint32_t>((block.number + i) % of_), of_}, "has not finished");
    tallies[i].add(found->second);
    storms.add(i, block.number, storms_in(found->second));
    has_ended |= ends_system(found->second, merged.options);
    open.emplace(is_last, block.end, i);
  }
}

MergedCampaign Shards::merge(const ReportedScenarioLoader& load) {
  for (uint32_t i = 0; i < of_; ++i) {
    if (!there_.contains(i)) missing({i, of_}, "is missing");
  }
  MergedCampaign out;
  const ReportedCampaign campaign(heads_.front().second.campaign);
  out.options = campaign.options;
  out.options.workers.memory = memory_;
  out.outcome.block_size = heads_.front().second.block_size;
  std::vector<Tally> tallies;
  for (uint64_t i = 0; i < campaign.texts.size(); ++i) {
    CampaignScenario& each = out.scenarios.emplace_back(load_scenario_at(i, load));
    each.role = campaign.roles[i];
    each.is_whole_system = campaign.scopes[i].is_whole_system;
    each.has_options = campaign.scopes[i].has_options;
    each.size_advice = campaign.scopes[i].size_advice;
    tallies.emplace_back(each.scenario);
  }
  for (const SystemRange& system : system_ranges(out.scenarios))
    out.options.runs == 0 ? add_all(out, system, tallies) : add_in_order(out, system, tallies);
  for (Tally& tally : tallies) out.outcome.scenarios.push_back(tally.finish());
  settle_systems(out.scenarios, out.outcome);
  out.engine = heads_.front().second.engine;
  out.programs = programs_;
  out.outcome.wall_ms = longest_ms_;
  for (uint32_t i = 0; out.options.runs == 0 && i < of_; ++i) {
    if (finished_.contains(i)) continue;
    object_to_pass(out.outcome.scenarios.front(),
                   {VerdictRule::limits, shard_name({i, of_}) +
                                             " has not finished, or its report is truncated or "
                                             "damaged; run that shard's command again"});
  }
  return out;
}

}  // namespace

std::optional<ShardHeader> read_shard_header(const std::string& file, const std::string& head) {
  try {
    WireReader in(head);
    const std::string mark = in.text();
    if (!mark.starts_with(kMarkOfAnyVersion)) return std::nullopt;
    if (mark != kMark && mark != kMarkOfSingleRuns) {
      throw InputError(file, Problem{"", "was saved by a newer version of Ordain (" + mark + ")",
                                     kMarkOfSingleRuns, "upgrade Ordain to open it"});
    }
    ShardHeader out;
    if (mark == kMarkOfSingleRuns) out.block_size = BlockSize::one_run;
    out.shard.number = static_cast<uint32_t>(in.number());
    out.shard.of = static_cast<uint32_t>(in.number());
    const std::string campaign = in.text();
    out.engine = WireReader(campaign).text();
    out.campaign = campaign.substr(sizeof(uint64_t) + out.engine.size());
    refuse_newer_engine(file, out.engine);
    constexpr size_t kNumber = sizeof(uint64_t), kNumbersBeforeMemory = 5;  // see shard_head()
    const size_t at = WireReader(out.campaign).text().size() + kNumbersBeforeMemory * kNumber;
    out.memory = WireReader(std::string_view(out.campaign).substr(at)).number();
    out.campaign.replace(at, kNumber, kNumber, '\0');
    return out.shard.number < out.shard.of ? std::optional(out) : std::nullopt;
  } catch (const std::out_of_range&) {
    return std::nullopt;
  }
}

bool begins_like_shard_report(const std::string& path) {
  constexpr size_t kLengths = 2 * sizeof(uint64_t);  // of the head and of the mark
  std::error_code none;
  if (!std::filesystem::is_regular_file(path, none)) return false;
  std::string bytes(kLengths + kMarkOfAnyVersion.size(), '\0');
  std::ifstream(path, std::ios::binary)
      .read(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  return bytes.ends_with(kMarkOfAnyVersion) && bytes[kLengths - 1] == '\0';
}

std::string shard_name(const Shard& shard) {
  return "shard " + std::to_string(shard.number) + "/" + std::to_string(shard.of);
}

bool is_same_campaign(const std::string& file, const ShardHeader& found, const ShardHeader& other) {
  return differing_options(found, other).empty() &&
         has_same_scenarios(file, ReportedCampaign(found.campaign).texts,
                            ReportedCampaign(other.campaign).texts);
}

std::vector<std::string> scenario_texts(const ShardHeader& header) {
  return ReportedCampaign(header.campaign).texts;
}

std::string differing_options(const ShardHeader& found, const ShardHeader& other) {
  const CampaignOptions first = ReportedCampaign(found.campaign).options;
  const CampaignOptions second = ReportedCampaign(other.campaign).options;
  std::vector<std::string> out;
  if (found.shard.of != other.shard.of) out.emplace_back("the number of shards");
  if (first.strategy != second.strategy) out.emplace_back("--strategy");
  if (first.runs != second.runs) out.emplace_back("--runs");
  if (first.first_seed != second.first_seed) out.emplace_back("--seed");
  if (first.until_failure != second.until_failure) out.emplace_back("--until-failure");
  if (first.workers.time.ns != second.workers.time.ns) out.emplace_back("--run-time");
  if (out.empty() && found.block_size != other.block_size)
    return "their scenarios or versions of Ordain";
  return join(out, ", ");
}

std::string shard_head(const std::vector<CampaignScenario>& scenarios,
                       const CampaignOptions& options, BlockSize size, std::string_view engine) {
  WireWriter campaign;
  campaign.text(engine.empty() ? kEngineVersion : engine);
  campaign.text(options.strategy);
  campaign.number(options.runs);
  campaign.number(options.first_seed);
  campaign.number(options.until_failure ? 1 : 0);
  campaign.number(static_cast<uint64_t>(options.workers.time.ns));
  campaign.number(options.workers.memory);
  campaign.list(scenarios, [&](const CampaignScenario& each) {
    campaign.text(each.path);
    campaign.text(text_in_header(each, options));
  });
  for (size_t i = 1; i < scenarios.size(); ++i)
    campaign.number(static_cast<uint64_t>(scenarios[i].role));
  for (const CampaignScenario& each : scenarios) {
    campaign.number(each.is_whole_system ? 1 : 0);
    campaign.text(each.size_advice);
  }
  for (const CampaignScenario& each : scenarios) campaign.number(each.has_options ? 1 : 0);
  WireWriter out;
  out.text(size == BlockSize::one_run ? kMarkOfSingleRuns : kMark);
  out.number(options.shard.number);
  out.number(options.shard.of);
  out.text(campaign.take());
  return out.take();
}

std::string encode_block(const BlockReport& block) {
  const ScenarioOutcome& outcome = block.outcome;
  WireWriter out;
  out.number(block.scenario);
  out.number(block.block);
  out.number(static_cast<uint64_t>(block.wall_ms));
  for (uint64_t n : {outcome.runs, outcome.events, outcome.verified}) out.number(n);
  out.list(outcome.failures, [&](const DistinctFailure& failure) {
    write_violation(out, failure.violation);
    out.text(encode_summary(failure.first));
    out.number(failure.count);
  });
  out.counts(outcome.probes);
  out.list(outcome.nondeterministic, [&](const auto& differed) {
    out.number(differed.first);
    out.text(differed.second);
  });
  write_evidence(out, outcome.evidence, block.program);
  out.list(outcome.evidence.cluster_sizes, [&](const auto& size) {
    out.number(size.first);
    out.number(size.second);
  });
  write_later_evidence(out, outcome.evidence);
  for (const DistinctFailure& failure : outcome.failures) {
    out.list(failure.variants, [&](const DistinctFailure::Variant& variant) {
      write_violation(out, variant.violation);
      out.text(encode_summary(variant.first));
      out.number(variant.count);
    });
  }
  write_story_evidence(out, outcome.evidence.story);
  write_story_account(out, outcome.evidence.story);
  out.counts(outcome.evidence.fault_kinds);
  detail::write_remark_evidence(out, outcome.evidence);
  for (const DistinctFailure& failure : outcome.failures)
    out.list(failure.seeds, [&](const std::string& seed) { out.text(seed); });
  return out.take();
}

BlockReport decode_block(std::string_view bytes, std::string_view file_engine) {
  WireReader in(bytes);
  BlockReport out;
  out.scenario = in.number();
  out.block = in.number();
  out.wall_ms = static_cast<int64_t>(in.number());
  ScenarioOutcome& outcome = out.outcome;
  for (uint64_t* n : {&outcome.runs, &outcome.events, &outcome.verified}) *n = in.number();
  outcome.span = first_run_of_block(out.block) + outcome.runs;
  in.list([&] {
    DistinctFailure& failure = outcome.failures.emplace_back();
    failure.violation = read_violation(in);
    failure.first = decode_summary(in.text(), file_engine);
    failure.count = in.number();
  });
  outcome.probes = in.counts();
  in.list([&] {
    const uint64_t seed = in.number();
    outcome.nondeterministic.emplace_back(seed, in.text());
  });
  outcome.evidence = read_evidence(in, out.program, outcome.probes);
  if (!in.at_end()) {
    in.list([&] {
      const uint64_t servers = in.number();
      outcome.evidence.cluster_sizes[servers] = in.number();
    });
  }
  read_later_evidence(in, outcome.probes, outcome.evidence);
  for (DistinctFailure& failure : outcome.failures) {
    if (in.at_end()) break;
    in.list([&] {
      DistinctFailure::Variant& variant = failure.variants.emplace_back();
      variant.violation = read_violation(in);
      variant.first = decode_summary(in.text(), file_engine);
      variant.count = in.number();
    });
  }
  outcome.evidence.story = read_story_evidence(in);
  read_story_account(in, outcome.evidence.story);
  if (!in.at_end()) outcome.evidence.fault_kinds = in.counts();
  detail::read_remark_evidence(in, outcome.evidence);
  for (DistinctFailure& failure : outcome.failures) {
    if (!in.at_end()) in.list([&] { failure.seeds.push_back(in.text()); });
  }
  return out;
}

MergedCampaign merge_shards(const std::vector<std::string>& files, const Registry& registry,
                            const ReportedScenarioLoader& load) {
  Shards shards;
  for (const std::string& file : files) {
    try {
      shards.read(file);
    } catch (const std::out_of_range&) {
      throw InputError(file, Problem{"", "the report is damaged, or several were joined into one",
                                     "", "give merge the files as the shards wrote them"});
    }
  }
  if (load) return shards.merge(load);
  return shards.merge([&](const std::string& text, const std::string& path, const std::string&) {
    return load_scenario(text, path, registry);
  });
}

}  // namespace ordain
