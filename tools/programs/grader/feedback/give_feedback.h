// Adds the feedback to finished marks, and saves the files that its commands need.
#pragma once

#include <optional>
#include <string>

#include "tools/programs/grader/grade.h"
#include "tools/programs/grader/submission/student_program.h"

namespace ordain::grader {

struct Prepared {
  std::string answers;  // their folder
  View view;
  std::optional<Finding> instead_of_run{};
  const Submission* built = nullptr;    // if the grader has built it, in the folder `answers`
  std::vector<std::string> products{};  // the entries that the build has added to `answers`
};

// A lab with its own commands needs no --bin: its folder is the default submission.
inline bool builds_by_default(const Lab& lab) { return lab.own_language || lab.has_clusters(); }

void give_feedback(const Grading& grading, const GradeOptions& options, const Prepared& prepared,
                   const std::optional<StudentProgram>& program, bool has_course_secret,
                   Marks& marks);

}  // namespace ordain::grader
