// The tests that grade scenario files instead of a program. In both, a scenario counts only if the
// correct protocol passes it on every seed.
#pragma once

#include "tools/programs/grader/finding.h"

namespace ordain::grader {

// Both throw Interrupted.
Finding grade_expose(const Grading& grading, const LabTest& test);
Finding grade_catch(const Grading& grading, const LabTest& test);

}  // namespace ordain::grader
