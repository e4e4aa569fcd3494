// Switching properties off never makes another one accuse a correct protocol.
#include <gtest/gtest.h>

#include <set>

#include "protocols/builtin.h"
#include "sim/base/strings.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/systems.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tests/support/scenarios.h"

namespace ordain {
namespace {

// Other properties influence only healing, so the short test takes only liveness properties.
std::set<std::string> properties_to_isolate(const Scenario& scenario) {
  std::set<std::string> out;
  for (const ScenarioGroup& group : scenario.groups) {
    for (const PropertyEntry& entry : builtin_registry().find(group.protocol)->properties) {
      const bool is_taken = entry.kind == PropertyKind::eventually ||
                            (entry.kind == PropertyKind::always && test::is_thorough());
      if (is_taken && is_listed(entry.name, group.properties)) out.insert(entry.name);
    }
  }
  return out;
}

void expect_each_property_holds(const Scenario& swarm, uint64_t seed) {
  const Scenario drawn = prepare_run(swarm, builtin_registry(), seed).scenario;
  for (const std::string& property : properties_to_isolate(drawn)) {
    Scenario alone = drawn;
    for (ScenarioGroup& group : alone.groups)
      std::erase_if(group.properties, [&](const std::string& name) { return name != property; });
    const RunResult result = PreparedRun{alone, make_run_spec(alone, builtin_registry())}.run();
    for (const Violation& violation : result.violations) {
      ADD_FAILURE() << swarm.source << " --seed " << seed << ", with only " << property << ": "
                    << violation.reason;
    }
  }
}

TEST(SingleProperty, HoldsForEachCorrectSwarm) {
  std::set<std::string> names;
  for (const BundledSystem& system : kBundledSystems) {
    for (const std::string& name : declared_swarms(system)) names.insert(name);
  }
  for (const std::string& name : names) {
    const Scenario swarm = test::load(test::scenario_path(name));
    if (swarm.expect.verdict != Verdict::pass) continue;
    for (uint64_t seed = 1; seed <= (test::is_thorough() ? 30U : 1U); ++seed)
      expect_each_property_holds(swarm, seed);
  }
}

}  // namespace
}  // namespace ordain
