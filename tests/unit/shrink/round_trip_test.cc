// Timed runs and lists of steps are two models of execution, which must agree: the recorded steps
// of a run lead to its states, and the scenario that is written from them does so too.
#include <gtest/gtest.h>

#include "protocols/builtin.h"
#include "sim/explore/shrink/concretise.h"
#include "sim/explore/steps/quiet_scenario.h"
#include "sim/run/run.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/systems.h"
#include "tests/support/scenarios.h"

namespace ordain::stepwise {
namespace {

Digest128 digest_of_state(const NodeTable& table, uint32_t slot, bool up, const Durable* disk) {
  Encoder out;
  if (up) table.encode(slot, out);
  (disk != nullptr ? *disk : Durable::none()).encode(out);
  return digest_bytes(out.data(), out.size());
}

// Returns the first node whose state after the scenario's run is not that in the cluster, or "".
std::string node_that_differs(const Scenario& scenario, const SteppedCluster& cluster) {
  Run run(prepare_run(scenario, builtin_registry()).spec, scenario.seed);
  while (run.step()) continue;
  const World& world = run.world();
  for (NodeId id(0); id.value < world.size(); ++id.value) {
    const InspectedNode node = cluster.view(id);
    if (digest_of_state(*node.table, node.slot, node.up, node.disk) !=
        digest_of_state(world.table(id), world.slot(id), world.is_up(id), world.disk_contents(id)))
      return world.groups().name(id);
  }
  return "";
}

// Returns how the two models disagree about this run of the swarm, or "".
std::string disagreement(const Scenario& swarm, uint64_t seed) {
  const Registry& registry = builtin_registry();
  const PreparedRun drawn = prepare_run(swarm, registry, seed);
  const Scenario timed = read_scenario(
      shrinking::concretise(drawn.scenario, drawn.run(), shrinking::Reactions::all_kept), "timed",
      registry);
  const RunSpec spec = prepare_run(timed, registry).spec;
  const Recording recording = record_steps(spec, timed.seed, Until::end, ~uint64_t{0});
  const Scenario quiet = quiet_scenario(timed, recording, false, registry);
  // Synchrony is left out: it forbids the shrinker some orders that the models can express.
  Replayer replayer({prepare_run(quiet, registry).spec, timed.seed,
                     link_rules(swarm, timed, recording, registry), Time::max(),
                     [](const Violation&) { return false; }});
  replayer.free_work(true);

  replayer.set_gap({});  // nodes read their clocks
  StepList steps = recording.steps;
  replayer.fails(steps, Fallback::none);
  for (size_t i = 0; i < recording.steps.size(); ++i) {
    const Step& step = recording.steps[i];
    if (i == steps.size() || steps[i].id != step.id || steps[i].key != step.key)
      return "the replay lacks step " + std::to_string(i) + ", at " +
             format_duration(step.at - Time{});
  }
  if (const std::string node = node_that_differs(timed, replayer.cluster()); !node.empty())
    return "the steps leave " + node + " in another state";

  replayer.set_gap(nanoseconds(1));  // a timetable has no ties
  const Value written = timed_scenario(quiet, replayer.timetable(steps), replayer.setting().spec);
  const std::string node =
      node_that_differs(read_scenario(written, "written", registry), replayer.cluster());
  return node.empty() ? "" : "the written scenario leaves " + node + " in another state";
}

void expect_round_trips(uint64_t first_seed, uint64_t last_seed, const std::string& duration) {
  for (const BundledSystem& system : kBundledSystems) {
    if (*system.swarm == '\0') continue;
    const Scenario swarm = test::load(test::scenario_path(system.swarm),
                                      {"/liveness=false", "/duration=\"" + duration + '"'});
    for (uint64_t seed = first_seed; seed <= last_seed; ++seed)
      EXPECT_EQ(disagreement(swarm, seed), "") << system.swarm << ", seed " << seed;
  }
}

TEST(RoundTrip, HoldsForASampleOfEachSwarm) { expect_round_trips(1, 2, "2s"); }

TEST(RoundTrip, HoldsForManySeedsOfEachSwarm) { expect_round_trips(3, 40, "4s"); }

}  // namespace
}  // namespace ordain::stepwise
