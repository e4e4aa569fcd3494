// A campaign's summary cannot say in which runs a continuation has cancelled a check.
#pragma once

#include "sim/scenario/story/continuation.h"
#include "tools/files/warnings.h"

namespace ordain::api {

inline void warn_of_continuation(const Scenario& scenario) {
  if (!has_continuation(scenario.tree)) return;
  report_warning(scenario.source +
                 R"(: "continuation" can cancel the liveness check and a story's )"
                 "expectations; remove this key to check them");
}

}  // namespace ordain::api
