// What a repro knows about the run that it was shrunk from, and about the search that found that.
//
//   "repro": {"search": {"runs": 500, "failures": 3, "strategy": "default", "scenario": {...}},
//             "unshrunk": {"nodes": 5, "seed": 7, "overrides": null, "repro": {"digest": ...}}}
//
// "unshrunk" has the keys in which that run differs from the file, and "scenario" those in which
// the campaign's scenario differs from the unshrunk run. A key that it lacks is null. So nothing
// large is stored twice, and an edit of the file, such as a removed mutant, applies to all three.
#pragma once

#include <optional>
#include <string>

#include "sim/scenario/scenario.h"

namespace ordain {

// Stores the repro `found` in the repro that was shrunk from it.
void keep_unshrunk(Value& shrunk, const Value& found);
// Returns that repro again, if the tree holds it.
std::optional<Value> unshrunk_tree(const Value& shrunk);

// Notes in a repro that `failures` of `runs` runs had its failure.
void record_failure_rate(Value& repro, uint64_t runs, uint64_t failures);
// Adds the campaign that made those runs. Requires an unshrunk repro that has its rate.
void record_campaign(Value& repro, const Scenario& scenario, const std::string& strategy);

struct ReproSearch {
  uint64_t runs = 1, failures = 1;
  std::string strategy = "random";
  std::optional<Value> scenario{};  // if it is not the repro's own
};
// Requires an unshrunk repro. Throws InputError if its "search" is malformed.
std::optional<ReproSearch> read_search(const Scenario& repro);

}  // namespace ordain
