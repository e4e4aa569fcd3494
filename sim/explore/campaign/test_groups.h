// Orders a lone command's failures, and counts them by failing test.
//
// Each set of failing tests is a distinct failure, and so is each ending of the output. The tests
// are only a guess, so they decide no more than which failures come first.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sim/explore/campaign/campaign.h"

namespace ordain {

// Puts first the failures that show a further test, or another end of the command. The others
// follow, the most frequent first. Those that exceed a limit are marked as duplicates.
void rank_command_failures(ScenarioOutcome& outcome);

// Returns the values for --seed of the failing runs that have no saved failure.
std::vector<std::string> unsaved_seeds(const ScenarioOutcome& outcome);

struct TestGroup {
  std::string label;
  uint64_t runs = 0;
  uint64_t seed = 0;  // of a saved failure
};

// Returns the most frequent first.
std::vector<TestGroup> test_groups(const ScenarioOutcome& outcome);

}  // namespace ordain
