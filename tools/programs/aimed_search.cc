#include "tools/programs/aimed_search.h"

#include <algorithm>

#include "sim/explore/strategy/strategy.h"
#include "sim/run/export/event_text.h"

namespace ordain::programs {
namespace {

bool mentions_fact(const Value& value, const std::string& name) {
  const Value* fact = value.find("fact");
  return (fact != nullptr && fact->text == name) ||
         std::any_of(value.items.begin(), value.items.end(),
                     [&](const Value& item) { return mentions_fact(item, name); });
}

}  // namespace

std::string strategy_of_test(const Scenario& scenario) {
  const Value* from = scenario.tree.at_pointer("/config/aim_from");
  return from != nullptr && !from->is(Value::Kind::null) ? kDefaultStrategy : "random";
}

std::vector<std::string> unmatched_patterns(const Scenario& scenario,
                                            const std::map<std::string, uint64_t>& probes,
                                            uint64_t runs) {
  const Value* facts = scenario.tree.at_pointer("/config/facts");
  const Value* invariants = scenario.tree.at_pointer("/config/invariants");
  std::vector<std::string> out;
  for (const auto& [name, times] : probes) {
    if (times > 0 || facts == nullptr || facts->find(name) == nullptr) continue;
    const bool is_checked = invariants != nullptr && mentions_fact(*invariants, name);
    if (runs == 1 && name != "elected" && !is_checked) continue;
    out.push_back(
        "the pattern of the fact " + name + " matched no log line" +
        (runs == 1 ? "" : " in " + count(runs, "run")) +
        (name == "elected" ? ", so no fault was aimed at a leader" : "") +
        (is_checked ? "; an invariant uses this fact, and may have checked nothing" : "") +
        "; compare the pattern with the files in node-logs");
  }
  return out;
}

}  // namespace ordain::programs
