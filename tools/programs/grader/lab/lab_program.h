// Builds the program in a lab's folder as the grader would, again after each edit.
#pragma once

#include <memory>

#include "tools/programs/grader/submission/workspace.h"

namespace ordain::grader {

// Makes `command` run the program that was built in the workspace, if the language has a command.
void set_run_command(const Language& language, const Workspace& workspace,
                     programs::ProgramCommand& command);

class LabProgram {
 public:
  struct Build {
    std::shared_ptr<const Workspace> workspace;  // has a copy of the files, which edits leave alone
    programs::ProgramCommand command;
  };

  explicit LabProgram(Lab lab) : lab_(std::move(lab)) {}

  // Compiles only if a file has changed. Throws InputError, with the compiler's messages.
  Build build();

 private:
  Lab lab_;
  Workspace cache_{""};
  Files built_files_;
  Build latest_;
};

}  // namespace ordain::grader
