#include "tools/explorer/by_hand.h"

#include "sim/fault/live_support.h"

namespace ordain::explorer {

// "crash leader" is the setting /faults/7/crash=leader of the fault that it makes.
FaultRule ByHand::strike(const std::string& line, Time now) {
  const Value* faults = scenario_.tree.find("faults");
  const std::string place =
      "/faults/" + std::to_string(faults == nullptr ? 0 : faults->items.size());
  const size_t blank = line.find(' ');
  std::vector<std::string> settings{"/faults/-=" + (line.starts_with('{') ? line : "{}")};
  if (!line.starts_with('{')) {
    settings.push_back(place + "/" + line.substr(0, blank) + "=" +
                       (blank == line.npos ? "all" : line.substr(blank + 1)));
  }
  settings.push_back(place + "/at=" + std::to_string(now.ns) + "ns");
  Scenario with = read_scenario(scenario_.tree, scenario_.source, registry_, settings);
  FaultRule rule = with.faults.back();
  require_live_support(rule.action);
  // With the same id, a run of scenario() samples the same targets and duration.
  if (rule.id == kByPlace) rule.id = static_cast<uint32_t>(with.faults.size() - 1);
  settings_.push_back("/faults/-=" + write_value_inline(with.tree.find("faults")->items.back()));
  scenario_ = std::move(with);
  return rule;
}

}  // namespace ordain::explorer
