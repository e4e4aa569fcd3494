// Puts a lost or ungraded test into words. With a heading and an indent of two, the text fits on a
// screen of 24 lines and 80 columns, unless its commands and key events need more.
#pragma once

#include <optional>
#include <string>

#include "tools/programs/grader/feedback/examples.h"
#include "tools/programs/grader/finding.h"

namespace ordain::grader {

struct FeedbackContext {
  std::string program_words;   // for `replay`: " --bin node.py", or ""
  std::string program_folder;  // absolute, with its slash; it is removed from stack traces
  bool has_course_secret = false;
  std::string grade_words{};    // the further options that repeat this grading
  bool for_student = false;     // as in GradeOptions
  std::string replay_folder{};  // with its slash: the cluster files and the program are there
  std::string build_command{};  // that must precede a replay
  // For `serve`, if it can build the graded program from the lab's folder: "" or " --lab raft".
  std::optional<std::string> lab_words{};

  std::string serve_words(const LabTest& test) const;
  std::string replay_words(const LabTest& test) const;
  std::string shown_path(const std::string& saved) const;
};

// Takes the test's hint first, then the lab's wording, then the grader's or the property's own.
RuleText text_of_rule(const Grading& grading, const LabTest& test, const Rule& rule);

// `example` may be null.
std::string feedback_text(const Grading& grading, const FeedbackContext& context,
                          const LabTest& test, const Finding& finding, const Example* example);

}  // namespace ordain::grader
