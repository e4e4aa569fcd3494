// The campaigns of the bug-finding benchmark: a pair of a mutant and a strategy is judged by
// independent ones, with disjoint seeds.
#pragma once

#include <string>
#include <vector>

#include "tests/bench/mutants/table.h"

namespace ordain::bench {

struct Plan {
  uint64_t campaigns = 1;
  std::vector<std::string> strategies{"default", "random"};
  uint64_t budget = 1000;  // runs of a campaign
  double seconds = 10;     // of a campaign whose failures are checked
  unsigned jobs = 2;
  uint64_t failures = 0;    // campaigns whose saved failures are judged instead (failures.h)
  uint64_t causes = 0;      // mutants whose causes are judged instead (causes.h)
  uint64_t hidden = 0;      // failures that are shrunk with their mutant hidden instead (hidden.h)
  uint64_t replays = 5000;  // for each of those
  uint64_t median_events = 0;  // of their results, at most; 0: no limit
  std::string only;
  std::string write;
};

// Returns every mutant with a scenario whose name contains plan.only. Its swarm is the one that
// swarms.json names, or else the first of its protocol's scenarios/*/swarm*.json that arms it.
std::vector<Row> rows_of(const Plan& plan);

// Runs the campaigns one after another, with one worker, so that they do not disturb each other.
void measure(std::vector<Row>& rows, const Plan& plan);

}  // namespace ordain::bench
