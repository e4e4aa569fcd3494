// Reads a scenario that a student has written, and keeps it within what the lab allows.
//
// An answer may set the faults, the network, the clients and the like. Its mutants, properties and
// expectation are ignored, so that files from the explorer and from `shrink` work unchanged. An
// answer without "protocol" takes its missing keys from the lab's scenario.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/prepared_run.h"
#include "tools/programs/grader/finding.h"

namespace ordain::grader {

class Answer {
 public:
  // `file` is relative to the submission. Throws InputError, with `file` as its source.
  Answer(const Grading& grading, const LabTest& test, const std::string& file);

  // Returns the scenario with this mutant, or with none if the name is empty. Throws InputError if
  // the answer's settings hide the mutant.
  Scenario scenario(const std::string& mutant) const;
  // Throws InputError if the run is larger than the lab allows.
  PreparedRun prepare(const Scenario& loaded, uint64_t seed) const;
  // Returns the answer's own seed, and then the test's seeds.
  std::vector<uint64_t> seeds() const;

 private:
  const Grading& grading_;
  const LabTest& test_;
  const AnswerLimits& limits_;
  std::string file_;
  Value tree_;
};

}  // namespace ordain::grader
