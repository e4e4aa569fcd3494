// Records a run for an explorer that cannot simulate it. web/src/core/recorded_core.ts describes
// the format and answers the explorer's requests from it.
#pragma once

#include <cstdint>
#include <string>

#include "sim/scenario/scenario.h"

namespace ordain::explorer {

// With the explorer around it, a recording of this size still fits into an email.
inline constexpr size_t kRecordingBytes = 12'000'000;

// Runs the scenario and returns its recording as JSON. If the steps need more than `most_bytes`,
// the recording keeps the last ones: a run ends at its violation. Throws InputError.
std::string record_run(const Scenario& scenario, uint64_t seed, const Registry& registry,
                       size_t most_bytes = kRecordingBytes);

}  // namespace ordain::explorer
