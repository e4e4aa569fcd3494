// Runs the selected tests in an order that respects "needs", here or in worker processes.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/programs/grader/grade.h"

namespace ordain::grader {

struct RunTestsOptions {
  unsigned jobs = 1;
  std::optional<Finding> instead_of_run;  // a failure applies only to tests of the program
  std::function<bool()> interrupted;      // unlike the time limit, this ends workers at once
};

// Sets each test's finding. A prerequisite that is not among `tests` counts as passed.
void run_tests(const Grading& grading, const RunTestsOptions& options,
               std::vector<GradedTest>& tests);

}  // namespace ordain::grader
