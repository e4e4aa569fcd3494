// Counts a lone command's failures by failing test.
//
// Each set of failing tests is a distinct failure, so that a test that always fails hides no other.
// A few flaky tests make many such sets, so only those that show a further test are saved.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/explore/campaign/campaign.h"

namespace ordain {

// Marks a failure as a duplicate if those with fewer tests, or earlier ones, have all its tests.
void mark_repeated_tests(ScenarioOutcome& outcome);

// Returns the runs of the duplicates for which this failure stands: of those that are saved, it is
// the first with the most tests in common.
uint64_t runs_of_repeated_tests(const ScenarioOutcome& outcome, const DistinctFailure& failure);

struct TestGroup {
  std::string label;
  uint64_t runs = 0;
  uint64_t seed = 0;  // of a saved failure
};

// Returns the most frequent first.
std::vector<TestGroup> test_groups(const ScenarioOutcome& outcome);

}  // namespace ordain
