#include "tools/live/live.h"

#include "sim/base/error.h"
#include "sim/fault/live_support.h"
#include "sim/scenario/faults/byzantine_text.h"
#include "tools/live/stage.h"

namespace ordain::live {
namespace {

void refuse_unsupported_rules(const Scenario& scenario, const std::vector<FaultRule>& rules,
                              const std::string& list) {
  for (size_t i = 0; i < rules.size(); ++i) {
    if (rules[i].action.as<faults::Byzantine>())
      continue;  // refuse_byzantine() allows the default swarm's
    if (const std::optional<Problem> problem = live_problem(rules[i], list + std::to_string(i)))
      throw InputError(scenario.source, *problem);
  }
}

}  // namespace

LiveResult run_live(const Scenario& scenario, const Registry& registry, uint64_t seed,
                    const LiveOptions& options) {
  refuse_story(scenario, "live mode");
  refuse_byzantine(scenario, "live mode");
  refuse_unsupported_rules(scenario, scenario.faults, "/faults/");
  refuse_unsupported_rules(scenario, scenario.swarm.rules, "/swarm/faults/");
  return Stage(scenario, registry, seed, options).play();
}

}  // namespace ordain::live
