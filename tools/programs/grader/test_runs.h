// Runs the student's program for one test: on its seeds, or in a search with a budget of events.
#pragma once

#include "tools/programs/grader/finding.h"

namespace ordain::grader {

// Throws Interrupted and RunAborted.
Finding grade_runs(const Grading& grading, const LabTest& test);

}  // namespace ordain::grader
