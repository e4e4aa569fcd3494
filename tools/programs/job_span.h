// Measures when a batch job works, so that a test can put its faults within that time.
#pragma once

#include <ordain/run.h>

namespace ordain::programs {

inline constexpr Duration kLongestJobFault = seconds(30);

struct JobSpan {
  Duration start{}, end{};
};

// Runs the scenario without faults, with a fixed seed. The span leaves out the waits before the
// job's first data on the network and after its last. Throws as api::run() does.
JobSpan measure_job(const Registry& registry, const Scenario& scenario,
                    const api::Control& control);

}  // namespace ordain::programs
