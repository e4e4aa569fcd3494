#include "tools/explorer/by_hand.h"

#include <algorithm>

#include "sim/base/error.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/fault/fault_table.h"
#include "sim/fault/live_support.h"
#include "sim/scenario/json_reader.h"

namespace ordain::explorer {
namespace {

// Removes the keys that a typed fault ignores, because a rerun would obey or refuse them.
std::string without_ignored_keys(const std::string& line, std::vector<std::string>& remarks) {
  const std::string at_once = "a typed fault begins at once";
  Value fault = read_json(line, "fault");
  for (const std::string key : {"every", "when"}) {
    if (fault.find(key) != nullptr)
      throw InputError("fault", Problem{"", at_once, "", "remove \"" + key + "\""});
  }
  const auto ignore = [&](const std::string& key, const std::string& why) {
    if (fault.find(key) == nullptr) return;
    fault.erase(key);
    remarks.push_back("\"" + key + "\" is ignored: " + why);
  };
  for (const char* key : {"at", "after", "share_of_runs"}) ignore(key, at_once);
  ignore("unsent_to", "live mode cannot select single messages");
  return write_value_inline(fault);
}

Problem unknown_typed_fault(const std::string& word) {
  std::vector<std::string> known;
  for (const FaultRow& row : fault_rows()) {
    if (row.support.live && message_fault(blank_fault(row.kind)) == nullptr)
      known.emplace_back(row.text.name);
  }
  return {"", "unknown fault", "one of: " + join(known, ", "), did_you_mean(word, known)};
}

// Makes the places relative to the fault at `pointer`: the user wrote no file and no --set.
std::vector<Problem> within_typed_fault(std::vector<Problem> problems, const std::string& pointer) {
  for (Problem& problem : problems) {
    if (problem.place.ends_with(pointer) && !problem.suggestion.empty())
      problem.allowed.clear();  // the example of a whole rule has a trigger
    const size_t found = problem.place.rfind(pointer);
    problem.place = found == std::string::npos ? "" : problem.place.substr(found + pointer.size());
    if (problem.place.find('=') != std::string::npos) problem.place.clear();  // a whole setting
  }
  return problems;
}

}  // namespace

// "crash leader" is the setting /faults/7/crash=leader of the fault that it makes.
FaultRule ByHand::strike(const std::string& line, Time now) {
  remarks_.clear();
  const Value* faults = scenario_.tree.find("faults");
  const std::string place =
      "/faults/" + std::to_string(faults == nullptr ? 0 : faults->items.size());
  const bool is_json = line.starts_with('{');
  const size_t blank = line.find(' ');
  const std::string word = line.substr(0, blank);
  std::vector<std::string> settings{"/faults/-=" +
                                    (is_json ? without_ignored_keys(line, remarks_) : "{}")};
  if (!is_json)
    settings.push_back(place + "/" + word + "=" +
                       (blank == line.npos ? "all" : line.substr(blank + 1)));
  settings.push_back(place + "/at=" + std::to_string(now.ns) + "ns");
  Scenario with;
  try {
    with = read_scenario(scenario_.tree, scenario_.source, registry_, settings);
  } catch (const InputError& error) {
    if (!is_json && find_fault_row(word) == nullptr)
      throw InputError("fault", unknown_typed_fault(word));
    throw InputError("fault", within_typed_fault(error.problems(), place));
  }
  FaultRule rule = with.faults.back();
  require_live_support(rule.action);
  if (!is_json && blank == line.npos && !row_of(rule.action).is_repair())
    remarks_.push_back("without a target, this means `" + word + " all`");
  // With the same id, a run of scenario() samples the same targets and duration.
  if (rule.id == kByPlace) rule.id = static_cast<uint32_t>(with.faults.size() - 1);
  settings_.push_back("/faults/-=" + write_value_inline(with.tree.find("faults")->items.back()));
  scenario_ = std::move(with);
  return rule;
}

// The scenario's own crashes could use up any lower limit before the typed one is due.
bool ByHand::lift_max_down() {
  uint32_t servers = 0;
  for (const ScenarioGroup& group : scenario_.groups)
    servers = std::max(servers, group.plan.servers);
  if (scenario_.max_down.nodes == servers) return false;
  settings_.push_back("/max_down=" + std::to_string(servers));
  scenario_ = read_scenario(scenario_.tree, scenario_.source, registry_, {settings_.back()});
  return true;
}

}  // namespace ordain::explorer
