// Prepares the student's program to run as another user.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "tools/programs/launcher.h"

namespace ordain::grader {

struct StudentProgram {
  programs::ProgramCommand command;  // as it really runs
  std::shared_ptr<ProgramLauncher> launcher;
  std::string why_not_isolated;  // empty if it runs as another user

  std::string words() const;   // " --bin python3 node.py", to repeat it in a command
  std::string file() const;    // the student's own, as an absolute path
  std::string folder() const;  // of that file, with its slash
  // Like words(), for the `typed` command, after the files have moved to the folder `to`, which is
  // empty or ends with a slash.
  std::string words_in(const std::string& from, const std::string& to,
                       const std::vector<std::string>& typed) const;
};

struct StudentAccount {
  std::optional<programs::Account> account;  // empty: the caller's own
  std::string why_not_isolated;
};

// `user` is as below. Throws InputError.
StudentAccount student_account(const std::string& user);

// Returns the first such program in PATH that the calling thread's user may run, or "".
std::string first_in_path(const std::string& name);

// `user` is a name or a number. If it is empty, the program runs as "nobody" where that is
// possible, and as the caller otherwise. Throws InputError.
StudentProgram prepare_student_program(programs::ProgramCommand command, const std::string& user);

}  // namespace ordain::grader
