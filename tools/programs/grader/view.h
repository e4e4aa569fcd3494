// The files that a submission and its compiler can see: the submission's folder, the system's
// folders and the installations of the lab's tools. Everything else looks absent.
#pragma once

#include <array>
#include <string>
#include <vector>

#include "tools/programs/grader/lab/lab.h"
#include "tools/programs/launcher.h"

namespace ordain::grader {

struct GradeOptions;

// The compiler inherits these variables, and sees the folders that they name.
inline constexpr std::array kToolFolderVariables{"GOROOT", "CPATH", "CPLUS_INCLUDE_PATH"};

struct View {
  // As in ProgramCommand. The root is hidden, and so is what is private inside a visible folder.
  std::vector<std::string> visible, hidden;

  void confine(programs::ProgramCommand& command) const;
};

// `folder` has the submission with the lab's given files. If it is empty, the submission is the
// program of `options`, with the folders of the files that its command names.
View view_of_submission(const Lab& lab, const GradeOptions& options, const std::string& folder);

}  // namespace ordain::grader
