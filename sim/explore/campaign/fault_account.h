// Compares the faults that took effect with those that a command or a scenario has named.
//
// A fault on nodes takes effect if it changes one, and a fault on messages if it stops, delays,
// copies or damages one. A story's own faults have their account, and are no named kind.
#pragma once

#include "sim/check/conclusion/conclusion.h"
#include "sim/scenario/faults/named_faults.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// Returns a run's Evidence::fault_kinds: 1 for each kind that took effect, by its word, for each
// circumstance that may have kept one from it, and for each named or written fault. `is_aimed`: a
// strategy may have replaced the written faults.
std::map<std::string, uint64_t> observe_fault_kinds(const Scenario& sampled,
                                                    const RunResult& result, bool is_aimed);

// These name the faults that acted in none of the runs, with the reason. They return "" if each
// has. A comparison also needs those of a staged scenario to act.
std::string idle_written_faults(const Evidence& runs, bool with_staged = false);
std::string idle_named_kinds(const Evidence& runs);

// Returns the warning about the kinds that were neither named nor written, or "".
std::string added_faults_warning(const FaultSelection& named, const Scenario& scenario,
                                 const Evidence& runs);

}  // namespace ordain
