// Finds the student's files in an upload, and adds the lab's given files. A missing file loses the
// points. If the upload is unreadable or ambiguous, the tests are not graded.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "tools/programs/grader/finding.h"
#include "tools/programs/grader/submission/upload.h"

namespace ordain::grader {

// A student's feedback folder has these beside the submission's files.
inline constexpr const char* kFeedbackFolder = "feedback";
inline constexpr const char* kFeedbackFile = "feedback.txt";
inline constexpr const char* kMarksFile = "marks.json";

struct Submission {
  Files files{};                            // laid out as in the lab's folder
  const Language* language = nullptr;       // null if it has no program
  std::vector<std::string> sources{};       // for the compiler
  std::vector<std::string> notes{};         // on the files that were chosen, renamed or replaced
  std::optional<Finding> instead_of_run{};  // the result of every test that needs the files
  std::vector<std::string> unread{};        // the student's own files of other kinds
  std::string doubt{};                      // why a 0 may be due to the choice of files
  bool may_have_later_version = false;      // if so, the doubt applies to any lost point
};

Submission arrange_submission(const Lab& lab, const Upload& upload);

}  // namespace ordain::grader
