// The numbered steps of a run of real servers. Their packets and wake-ups number thousands even in
// the shortest run, so only faults and completed operations count as steps.
#pragma once

#include "sim/explore/counterexample/record_steps.h"

namespace ordain {

// Keeps the faults, and the operations and log lines just before the violation.
NumberedSteps record_cluster_steps(const RunSpec& spec, uint64_t seed, const Violation& violation,
                                   const RecordStepsOptions& options);

}  // namespace ordain
