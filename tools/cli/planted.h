// Forwarding header.
#pragma once

#include "protocols/builtin.h"
#include "tools/api/run_steps.h"

namespace ordain::cli {

using Planted = api::MutantActivity;

inline std::vector<Planted> find_planted(const Scenario& scenario, const RunSpec& spec,
                                         uint64_t seed, Time until) {
  return api::find_mutant_activity(builtin_registry(), scenario, spec, seed, until);
}

}  // namespace ordain::cli
