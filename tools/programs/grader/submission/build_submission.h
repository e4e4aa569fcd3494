// Builds a student's program. A compiler's error loses the points. If this machine cannot build the
// program, the tests are not graded.
#pragma once

#include <optional>
#include <string>

#include "tools/programs/grader/submission/submission.h"

namespace ordain::grader {

// Requires a language, and that the workspace has the files. Returns nothing on success.
std::optional<Finding> build_submission(const Submission& submission, const Workspace& workspace,
                                        const View& view);

// Returns the finding for a compiler's errors.
Finding build_failure(const std::string& log);

}  // namespace ordain::grader
