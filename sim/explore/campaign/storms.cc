#include "sim/explore/campaign/storms.h"

namespace ordain {

uint64_t storms_in(const ScenarioOutcome& outcome) {
  uint64_t out = 0;
  for (const DistinctFailure& failure : outcome.failures)
    out += failure.first.is_storm ? failure.count : 0;
  return out;
}

// A mutant's own scenario is known to expose it, so the swarms' storms do not prevent its runs.
void StormCount::add_scenario(SystemRange system, ScenarioRole role) {
  groups_.emplace_back(system.first, role == ScenarioRole::mutant_scenario);
}

void StormCount::add(size_t scenario, uint64_t block, uint64_t storms) {
  if (storms > 0) storms_[{block, scenario}] = storms;
}

bool StormCount::excludes(size_t scenario, uint64_t block) const {
  uint64_t earlier = 0;
  for (const auto& [place, storms] : storms_) {
    if (place >= std::pair(block, scenario)) break;
    if (groups_.at(place.second) == groups_.at(scenario)) earlier += storms;
  }
  return earlier >= kMostStorms;
}

}  // namespace ordain
