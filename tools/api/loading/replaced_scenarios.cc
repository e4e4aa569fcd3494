#include "tools/api/loading/replaced_scenarios.h"

#include <algorithm>
#include <array>
#include <filesystem>

#include "sim/base/hash.h"
#include "sim/base/quirks/scenarios.h"
#include "sim/base/strings.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/request/setting_names.h"
#include "sim/scenario/standard_form.h"
#include "tools/files/read_file.h"
#include "tools/files/scenario_files.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

// The bundled folder may be the user's own copy, so only the contents show that a story is
// unedited.
bool is_unedited_story(const std::string& file) {
  constexpr std::array<uint64_t, 7> kHashes{
      0xc5de8805a1ee6e3b,  // multi_paxos/reconfiguration
      0xda94f10bb1e9ced6,  // paxos/bound_by_a_vote
      0x5e9f48cd659512a2,  // raft/membership_single
      0x204f8d7005feed21,  // ring_store/hinted_handoff
      0x4203dcfa9ecc56fc,  // sharded_store/a_vote_holds_a_shard
      0x69a7dd940a0d5396,  // sharded_store/one_move
      0xa3784b90b9af125c,  // two_phase_commit/cooperative_termination
  };
  const std::string text = read_text_file(file, kMaxFileBytes);
  return std::find(kHashes.begin(), kHashes.end(), hash_of(text)) != kHashes.end();
}

// Returns "raft/membership_single" for either version of that scenario, or "" if there is only one.
std::string replaced_name(const fs::path& file) {
  const fs::path root = bundled_folder();
  fs::path name = file.parent_path().filename() / file.filename();
  const fs::path old = root / kReplacedFolder / name;
  std::error_code error;
  if (root.empty() || !fs::is_regular_file(old, error)) return "";
  if (!fs::equivalent(file, root / name, error) && !fs::equivalent(file, old, error)) return "";
  return name.replace_extension().string();
}

// Only the old files have a random workload for such a setting to adjust.
bool sets_workload(const TreeSetting& setting) {
  return setting.is_within("clients") &&
         !is_listed(setting.pointer, {"/clients", "/clients/count", "/clients/timeout"});
}

bool sets_rules(const TreeSetting& setting) { return setting.pointer == "/fault_semantics"; }

EngineRules rules_of_settings(SettingList settings) {
  std::erase_if(settings, [](const TreeSetting& each) { return !sets_rules(each); });
  Value tree = Value::object();
  apply_setting_list(tree, settings);
  return rules_of_tree(tree);
}

}  // namespace

bool has_two_versions(const std::string& file) { return !replaced_name(file).empty(); }

std::vector<ScenarioCandidate> versions_to_try(const Registry& registry, const std::string& file,
                                               const ScenarioRequest& request) {
  const ScenarioCandidate given{file};
  const std::string name = replaced_name(file), old_name = kReplacedFolder + name;
  if (name.empty() || !is_unedited_story(file)) return {given};
  const ScenarioCandidate old{
      .path = bundled_folder() + "/" + old_name + ".json",
      .warning = name + " is now a story; these options fit only its " +
                 "earlier version, so Ordain uses " + old_name +
                 "; for the story, use --set fault_semantics=" + std::string(EngineRules().name())};
  const Value tree = read_json(read_text_file(old.path, kMaxFileBytes), old.path);
  const SettingList settings = resolve_setting_names(request.settings, tree, registry);
  const auto sets_story = [](const TreeSetting& setting) { return setting.is_within("events"); };
  if (std::any_of(settings.begin(), settings.end(), sets_story)) return {given};
  for (const EngineRules rules : {request.saved_rules, rules_of_settings(settings)}) {
    if (rules.has(quirk::scenarios_before_stories)) return {old};
    if (rules.has(quirk::replaced_scenarios_unused)) return {given};
  }
  if (std::any_of(settings.begin(), settings.end(), sets_rules)) return {given};
  if (std::any_of(settings.begin(), settings.end(), sets_workload)) return {old, given};
  return {given, old};
}

}  // namespace ordain
