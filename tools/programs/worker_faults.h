// The fault rules of --faults for a job whose workers share its machine.
//
// Such workers finish a task within milliseconds, and then sleep for seconds. Most faults therefore
// follow one of their changes to files, instead of a time.
#pragma once

#include "sim/scenario/scenario.h"
#include "tools/programs/nemesis.h"

namespace ordain::programs {

// Returns those words of --faults that such a job accepts.
std::vector<std::string> worker_faults_among(const std::vector<std::string>& words);

// Sets the scenario's "faults". Throws InputError for one that needs separate machines.
void add_worker_faults(Value& scenario, const Nemesis& nemesis);

// Throws InputError if the scenario has a fault that cannot hit such workers.
void require_worker_faults(const Scenario& scenario);

}  // namespace ordain::programs
