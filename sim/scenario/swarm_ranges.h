// Swarm testing of everything a scenario sets: sizes, timings, the workload's mix, the protocol's
// configuration. "swarm": {"config": {POINTER: RANGE, ...}} gives ranges by JSON pointer:
//
//   "/nodes": [3, 7]                               a whole number, a duration or a ratio between
//   "/clients/reads": ["10%", "90%"]
//   "/config/no_op": {"any": [true, false]}        one of these
//   "long run": {"any": [{"/duration": "1m", "/clients/operations": 900}], "chance": "1%"}
//                                                  settings that belong together, under any name
//
// Each is drawn for a seed with its own or the swarm's `chance`, or else stays as the scenario has
// it, before the scenario is read; what was drawn stands in the tree from then on, so that a saved
// run has nothing left to draw. A draw that makes no valid scenario (a heartbeat beyond the
// election timeout, a configuration in which a planted bug cannot show) is drawn again. A scenario
// may therefore name a mutant that only some of its draws can trigger.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/reading.h"
#include "sim/scenario/scenario.h"

namespace ordain {

bool has_ranges(const Value& tree);

// Returns the pointers of the settings that the range with this key may set.
std::vector<std::string> range_pointers(const std::string& key, const Value& range);

// The scenario as `seed` draws it, with what was drawn in its `drawn`; nothing where the scenario
// has no ranges.
std::optional<Scenario> draw_ranges(const Scenario& scenario, const Registry& registry,
                                    uint64_t seed);

// Returns valid draws that together have both ends of each range (each value of `any`), and some
// combinations. It ignores mutants, and the ranges that check_ranges() refuses.
std::vector<Scenario> sample_ranges(const Scenario& scenario, const Registry& registry);

// Requires of each range that it is one, and that both ends (each of `any`) make a valid scenario,
// be it together with some of the other ranges.
void check_ranges(const Scenario& scenario, const Registry& registry, Reading& reading);

}  // namespace ordain
