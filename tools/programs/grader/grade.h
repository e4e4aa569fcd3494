// Grades a submission. The result depends only on the lab, the submission, the secret and the
// engine version. Whatever a limit of real time or memory ends is "not graded", and never a zero.
#pragma once

#include <ordain/control.h>

#include <optional>
#include <string>
#include <vector>

#include "tools/programs/grader/feedback/examples.h"
#include "tools/programs/grader/finding.h"
#include "tools/programs/grader/submission/submission.h"
#include "tools/programs/launcher.h"

namespace ordain::grader {

struct Marks;

struct GradeOptions {
  programs::ProgramCommand program{};
  std::string user{};                         // as for prepare_student_program()
  std::string submission{};                   // an upload, or with a program the answers' folder
  std::vector<std::string> parts{}, tests{};  // both empty: all tests
  std::string secret_file{};
  bool reveal = false;
  std::string build_log{};  // a file; if it is given, every test of the program fails with its text
  ExampleOptions examples{};
  unsigned jobs = 1;
  std::optional<Duration> time_limit{};  // of the wall clock
  api::Control control{};
  bool for_student = false;  // the feedback's commands run in the student's own lab folder
  std::function<void(const Marks&)> on_verdict{};  // gets the scores before any run is shrunk
  bool shows_each_test = true;  // otherwise, only the first run of each FailureGroup is shrunk
  std::vector<std::string> private_paths{};  // hidden even inside a folder of the system
};

struct GradedTest {
  const LabTest* test = nullptr;
  Finding finding{};
  std::string feedback{};  // empty if it passed
  std::string repro{}, page{};
  std::optional<uint64_t> steps{};  // of the failing run before shrinking, if it may be shown
};

struct Marks {
  std::vector<GradedTest> tests;     // the selected ones, which point into the lab
  bool practice = false;             // a test used the practice secret
  std::string isolation_warning;     // the program could have read something that is hidden
  std::vector<std::string> notes{};  // about the submission's files and runs
  std::string missing_import{};      // a package or header that a failed build did not find

  Hundredths score() const;
  Hundredths max_score() const;
  Hundredths not_graded() const;  // the points of those tests
  api::Status status() const;     // a lost point takes precedence over an ungraded one
};

// Throws InputError for bad options. A bad submission loses points instead.
Marks grade(const Registry& registry, const Lab& lab, const GradeOptions& options);

// Builds the submission in the workspace, which must be empty, and grades it.
Marks grade_submission(const Registry& registry, const Lab& lab, GradeOptions options,
                       const Submission& submission, const Workspace& workspace);

// Returns the selected tests without findings. Throws InputError for an unknown name.
Marks blank_marks(const Lab& lab, const GradeOptions& options);

}  // namespace ordain::grader
