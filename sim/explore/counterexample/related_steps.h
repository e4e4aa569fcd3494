// The selector's rules (selector.h) that compare the values of events. They know a fact only by its
// declared meaning (sim/core/fact_meaning.h).
#pragma once

#include <memory>
#include <vector>

#include "sim/explore/counterexample/traced_step.h"
#include "sim/run/run_spec.h"

namespace ordain {

// Returns a new instance of the violated property, or null if the violation is the engine's own.
std::unique_ptr<Property> violated_property(const GroupSpec& group, const Violation& violation);

// Returns the effects of `steps` from which rate_related_steps() takes the violation's subjects.
std::vector<const TraceEvent*> evidence_events(const Violation& violation, const GroupSpec& group,
                                               const std::vector<TracedStep>& steps);

// Raises the steps that concern the violation's subjects, and chooses among a mutant's steps.
//
// The subjects are those of the witnesses and of the failing event, or what a goal waits for.
// Related steps need not be in the violation's causal past: in Raft's Figure 8, the wrong commit
// never reaches the leader that overwrites the entry.
void rate_related_steps(const Violation& violation, const GroupSpec& group,
                        std::vector<TracedStep>& steps);

// Rates a crash above its restart, and the report of a fact above the fault that it triggered. Any
// selection by relevance that has the second step therefore has the first.
void rate_prerequisites(const Groups& groups, std::vector<TracedStep>& steps);

}  // namespace ordain
