// Finds the steps in which a mutant took effect, and says how each differs from correct code.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "sim/explore/counterexample/traced_step.h"
#include "sim/run/export/narrator.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// Finding a mutant's steps takes two more runs, which would be seconds for a longer run.
inline constexpr uint64_t kMostComparedEvents = 100'000;

// Returns the run of the scenario's seed without its mutants. Returns null if it has none, or if it
// runs programs, which are too expensive to copy.
std::shared_ptr<const RunSpec> spec_without_mutants(const Scenario& scenario,
                                                    const Registry& registry);

// Returns the steps up to the violation, in order. It finds none beyond kMostComparedEvents.
std::vector<PlantedStep> mutant_steps(const RunSpec& spec, const RunSpec& correct, uint64_t seed,
                                      const Violation& violation);

// Repeats each step that has `explains_mutant` from the same state with correct code, and sets its
// `mutant_reports`. Throws Interrupted if `stop`, which may be null, returns true.
void describe_mutant_effects(const RunSpec& spec, const RunSpec& correct, uint64_t seed,
                             const FactPhrases& phrases, const std::function<bool()>& stop,
                             std::vector<TracedStep>& steps);

}  // namespace ordain
