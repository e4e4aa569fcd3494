#include "tests/property/definitions.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <iostream>

#include "protocols/builtin.h"
#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/run/inspect_node.h"
#include "sim/run/run.h"
#include "sim/scenario/json_reader.h"
#include "sim/scenario/prepared_run.h"
#include "sim/scenario/request/requested_mutants.h"
#include "tests/support/paths.h"
#include "tests/support/process.h"
#include "tests/support/samples.h"
#include "tests/support/scenarios.h"

namespace ordain::test {
namespace {

std::vector<Scenario> swarms_of_protocol(const std::string& protocol) {
  std::vector<Scenario> out;
  for (const std::string& file : scenario_files("", Deep::yes)) {
    if (!std::filesystem::path(file).filename().string().starts_with("swarm")) continue;
    const Value tree = read_json(read_text(file), file);
    const Value* name = tree.find("protocol");
    if (name != nullptr && name->text == protocol) out.push_back(load(file));
  }
  return out;
}

class DefinitionComparison {
 public:
  explicit DefinitionComparison(const DefinedProperty& defined) : defined_(defined) {}

  void compare(const Scenario& scenario, uint64_t seed, const std::string& options = "") {
    if (!defined_.reads_replica_groups && scenario.groups.size() > 1) return;
    PreparedRun prepared = prepare_run(scenario, builtin_registry(), seed);
    if (!select_property(prepared)) return;
    StepRecorder steps;
    Run run(prepared.spec, seed, {.steps = &steps});
    std::string defined = first_violation(defined_.definition, run, steps, prepared.scenario);
    const RunResult result = run.finish();
    const auto found =
        std::ranges::find(result.violations, defined_.property, &Violation::property);
    const bool is_reported = found != result.violations.end();
    // A handler that throws has changed its state, but has reported nothing.
    if (!is_reported && std::ranges::any_of(result.violations, is_node_failure)) return;
    if (is_reported && defined.empty() && defined_.before_sync) {
      Run again(prepared.spec, seed, {.steps = &steps});
      defined = first_violation(defined_.before_sync, again, steps, prepared.scenario);
    }
    if (result.undecided_cause.kind == UndecidedKind::too_few_healthy) return;
    ++(defined.empty() ? held_ : violated_);
    if (is_reported != defined.empty()) return;
    ADD_FAILURE() << scenario.source << options << " --seed " << seed << "\n  " << defined_.property
                  << ": " << (is_reported ? found->reason : "holds")
                  << "\n  its definition: " << (defined.empty() ? "holds" : defined);
  }

  // Takes the swarms that arm the mutant in turn.
  void compare_mutant(const std::string& mutant, const std::vector<Scenario>& swarms,
                      uint64_t seeds) {
    std::vector<Scenario> armed;
    for (const Scenario& swarm : swarms) {
      try {
        if (armed.size() < seeds)
          armed.push_back(with_named_mutant(swarm, mutant, builtin_registry()));
      } catch (const InputError&) {
        continue;
      }
    }
    for (uint64_t seed = 1; seed <= seeds && !armed.empty(); ++seed)
      compare(armed[seed % armed.size()], seed, " --mutant " + mutant);
  }

  bool has_both_verdicts() const { return violated_ > 0 && held_ > 0; }

  void expect_both_verdicts() const {
    std::cout << defined_.property << ": " << violated_ << " of " << held_ + violated_
              << " runs violate the definition\n";
    EXPECT_GT(violated_, 0U);
    EXPECT_GT(held_, 0U);
  }

 private:
  static bool is_node_failure(const Violation& violation) {
    return violation.kind == ViolationKind::node_failure ||
           violation.kind == ViolationKind::assertion;
  }

  // Returns false if the property does not apply to this configuration.
  bool select_property(PreparedRun& prepared) const {
    for (ScenarioGroup& group : prepared.scenario.groups) {
      if (std::ranges::count(group.properties, defined_.property) == 0)
        group.properties.push_back(defined_.property);
    }
    prepared.spec = make_run_spec(prepared.scenario, builtin_registry());
    prepared.spec.liveness.on &= defined_.runs_liveness_phase;
    bool applies = false;
    for (GroupSpec& group : prepared.spec.groups) {
      std::erase_if(group.properties, [&](const auto& make) {
        const std::unique_ptr<Property> property = make();
        if (!property) return true;
        const bool is_defined = property->name() == defined_.property;
        applies = applies || is_defined;
        return !is_defined && property->kind() != PropertyKind::eventually;
      });
    }
    return applies;
  }

  // Steps the run to its end.
  static std::string first_violation(const Definition& fresh, Run& run, StepRecorder& steps,
                                     const Scenario& scenario) {
    // NOLINTNEXTLINE(performance-unnecessary-copy-initialization): calls change its state
    const Definition definition = fresh;
    const World& world = run.world();
    RunState state{scenario, world, std::vector<InspectedNode>(world.size())};
    const auto evaluate = [&] {
      for (NodeId id(0); id.value < world.size(); ++id.value) {
        state.inspected[id.value] =
            inspect_node(world.table(id), world.slot(id), world.is_up(id), world.barrier(id));
      }
      state.steps = steps.take();
      state.core = run.core();
      const std::string wrong = definition(state);
      return wrong.empty() ? "" : wrong + ", at " + std::to_string(world.now().ns) + "ns";
    };
    std::string out = evaluate();
    while (!state.has_ended) {
      state.has_ended = !run.step();
      if (out.empty()) out = evaluate();
    }
    return out;
  }

  const DefinedProperty& defined_;
  uint64_t held_ = 0;
  uint64_t violated_ = 0;
};

// Divides by ORDAIN_PART, and rounds up.
uint64_t sampled_seeds(uint64_t seeds) {
  const char* text = std::getenv("ORDAIN_PART");
  const uint64_t part = std::max<uint64_t>(parse_u64(text == nullptr ? "" : text).value_or(1), 1);
  return (seeds + part - 1) / part;
}

}  // namespace

NodeStates RunState::nodes(uint16_t group) const {
  const Group& members = world.groups()[group];
  const size_t size = std::min<size_t>(members.size, inspected.size() - members.first);
  return {std::span(inspected).subspan(members.first, size), NodeId(members.parties)};
}

void expect_agreement(const DefinedProperty& defined) {
  DefinitionComparison comparison(defined);
  const uint64_t seeds = is_thorough() ? sampled_seeds(defined.thorough_seeds) : 1;
  std::vector<Scenario> swarms = swarms_of_protocol(defined.protocol);
  if (!defined.reads_replica_groups)
    std::erase_if(swarms, [](const Scenario& swarm) { return swarm.groups.size() > 1; });
  // The quick sample has the property's own mutants, and enough other runs for both verdicts.
  const size_t stride = sample(6, 1);
  for (size_t i = 0; i < swarms.size(); i += stride) {
    for (uint64_t seed = 1; seed <= seeds; ++seed) comparison.compare(swarms[i], seed);
  }
  size_t others = 0;
  std::vector<MutantEntry> mutants = builtin_registry().find(defined.protocol)->mutants;
  std::stable_partition(mutants.begin(), mutants.end(), [&](const MutantEntry& mutant) {
    return mutant.violates == defined.property;
  });
  for (const MutantEntry& mutant : mutants) {
    if (mutant.violates != defined.property && comparison.has_both_verdicts() &&
        others++ % stride != 0)
      continue;
    if (!mutant.scenario.empty()) {
      const Scenario own = load(source_dir() + "/" + mutant.scenario);
      if (own.protocol == defined.protocol) comparison.compare(own, own.seed);
    }
    if (is_thorough() || mutant.violates == defined.property)
      comparison.compare_mutant(mutant.name, swarms, seeds);
  }
  for (const DefinitionCase& further : defined.further_cases) {
    const Scenario scenario = load(scenario_path(further.file), further.settings);
    std::string options;
    for (const std::string& setting : further.settings) options += " --set '" + setting + "'";
    for (uint64_t i = 0; i < further.seeds; ++i)
      comparison.compare(scenario, scenario.seed + i, options);
  }
  comparison.expect_both_verdicts();
}

}  // namespace ordain::test
