#include "sim/explore/campaign/required_coverage.h"

#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/system_campaign.h"
#include "sim/explore/campaign/tally.h"
#include "sim/scenario/additions.h"
#include "sim/scenario/systems.h"

namespace ordain {
namespace {

void add_declared_facts(const Scenario& scenario, const Registry& registry,
                        detail::TypeCounts& counts) {
  if (counts.runs == 0) return;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const FactType* type : all_facts(*registry.find(group.protocol), group.plan))
      counts.facts.emplace(type->name, 0);
  }
}

// A renamed copy of a bundled protocol has inherited the flag, but not the system's swarms.
bool requires_coverage(const Protocol& protocol) {
  return protocol.strict_campaigns &&
         (protocol.registration.is_reviewed || bundled_system(protocol.name) != nullptr);
}

// A failure or another objection outranks a gap, and may be the reason for it.
bool can_show_gaps(const CampaignScenario& swarm, const ScenarioOutcome& outcome) {
  return outcome.as_expected &&
         outcome.evidence.findings.by_type.runs >= runs_of_role(swarm.role, CampaignOptions{}.runs);
}

// Returns phrases such as "the timer restart".
std::vector<std::string> coverage_gaps(const Protocol& protocol, ScenarioOutcome sum) {
  for (const PropertyEntry& entry : protocol.properties) {
    if (entry.kind == PropertyKind::sometimes) sum.probes.emplace(entry.name, 0);
  }
  std::vector<std::string> out;
  const auto add = [&](const char* kind, const auto& counts, const auto& exceptions) {
    for (const std::string& name : never_counted(counts)) {
      if (!is_listed(name, exceptions)) out.push_back(kind + name);
    }
  };
  const CoverageExceptions& exceptions = protocol.coverage_exceptions;
  add("the message ", sum.evidence.messages, exceptions.messages);
  add("the timer ", sum.evidence.timers, exceptions.timers);
  add("the fact ", sum.evidence.findings.by_type.facts, exceptions.facts);
  add("the record ", sum.evidence.findings.records(), exceptions.records);
  add("the probe ", sum.probes, exceptions.probes);
  return out;
}

}  // namespace

void check_coverage(const std::vector<CampaignScenario>& scenarios, const Registry& registry,
                    CampaignOutcome& outcome, const std::string& strategy) {
  for (const SystemRange& system : system_ranges(scenarios)) {
    const CampaignScenario& main = scenarios[system.first];
    bool is_whole = main.is_whole_system && !main.has_options && strategy == kDefaultStrategy &&
                    !outcome.interrupted;
    Tally sum{Scenario{}};
    for (size_t i = system.first; i < system.end; ++i) {
      ScenarioOutcome& each = outcome.scenarios[i];
      add_declared_facts(scenarios[i].scenario, registry, each.evidence.findings.by_type);
      is_whole = is_whole && can_show_gaps(scenarios[i], each);
      if (is_whole) sum.add(each);
    }
    const Protocol& protocol = *registry.find(main.scenario.protocol);
    if (!is_whole || !requires_coverage(protocol)) continue;
    std::vector<std::string> gaps = coverage_gaps(protocol, sum.outcome());
    if (gaps.empty()) continue;
    std::string missing = gaps.back();
    gaps.pop_back();
    if (!gaps.empty()) missing = join(gaps, ", ") + " or " + missing;
    ScenarioOutcome& first = outcome.scenarios[system.first];
    first.objections.push_back({VerdictRule::reach, "no run of the whole campaign had " + missing});
    first.as_expected = false;
  }
}

}  // namespace ordain
