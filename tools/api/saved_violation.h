// A run may violate several properties at once, and a repro is about one of them.
#pragma once

#include "sim/base/text.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario.h"

namespace ordain::api {

// Returns the violation that the scenario has saved, or null if it has none or the run lacks it.
inline const Violation* saved_violation(const Scenario& scenario, const RunResult& result) {
  const Value* saved = scenario.tree.at_pointer("/repro/fingerprint");
  for (const Violation& violation : result.violations) {
    if (saved != nullptr && saved->text == hex64(violation.fingerprint)) return &violation;
  }
  return nullptr;
}

}  // namespace ordain::api
