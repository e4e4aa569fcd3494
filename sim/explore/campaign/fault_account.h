// Compares the faults that took effect with those that a command has named.
//
// A fault on nodes takes effect if it changes one, and a fault on messages if it stops, delays,
// copies or damages one. A story's own faults have their account, and do not count here.
#pragma once

#include "sim/check/conclusion/conclusion.h"
#include "sim/scenario/faults/named_faults.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// Returns a run's Evidence::fault_kinds: 1 for each kind that took effect, by its word, and for
// each circumstance that may have kept one from it.
std::map<std::string, uint64_t> observe_fault_kinds(const Scenario& sampled,
                                                    const RunResult& result);

// Returns a warning for each named kind that some run lacks.
std::vector<std::string> unmet_fault_warnings(const FaultSelection& named, const Evidence& runs);

// Returns the warning about the kinds that were neither named nor written, or "".
std::string added_faults_warning(const FaultSelection& named, const Scenario& scenario,
                                 const Evidence& runs);

}  // namespace ordain
