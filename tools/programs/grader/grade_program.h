// Runs the student's program on the seeds of one test.
#pragma once

#include "tools/programs/grader/finding.h"

namespace ordain::grader {

// Throws Interrupted and RunAborted.
Finding grade_program(const Grading& grading, const LabTest& test);

}  // namespace ordain::grader
