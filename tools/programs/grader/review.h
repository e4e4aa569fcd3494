// Keeps a loss of points from being final if its cause may lie outside the student's program.
#pragma once

#include "tools/programs/grader/grade.h"

namespace ordain::grader {

// Adds the submission's notes. If points are lost, names the files that were not read; if the
// workspace is also full, or the program may need a newer version of its language, the failed tests
// become "not graded".
void explain_losses(const Lab& lab, const Submission& submission, const Workspace& workspace,
                    const View& view, Marks& marks);

// For a class, whose teacher does not read each feedback: turns a 0 into "not graded" if the
// program never started, or if the graded files may not be the student's work. Does the same
// with any failed test if the student may have handed in a later version.
void hold_doubtful_losses(const Lab& lab, const Submission& submission, Marks& marks);

}  // namespace ordain::grader
