// Compares the version of a language that a lab states with the one that this machine has.
#pragma once

#include <string>

#include "tools/files/warnings.h"
#include "tools/programs/grader/submission/student_program.h"
#include "tools/programs/grader/submission/workspace.h"

namespace ordain::grader {

// The versions that `lab new` states, by language. They are Debian 12's.
const std::map<std::string, std::string>& bundled_versions();
// Returns the section of a handout that states the version.
std::string handout_version_text(const std::string& language);

bool is_version(const std::string& text);  // such as "17" or "3.11"

// Warns if the language's compiler, or else `tool`, has another version than the lab states.
void warn_of_version(const Lab& lab, const Language& language, const Workspace& workspace,
                     const Warn& warn, const std::string& tool = "");
// Does the same for the program of --bin.
void warn_of_version(const Lab& lab, const StudentProgram& program, const Warn& warn);

// Returns why the error of a build or a crash may be due to this machine's version, or "".
std::string version_doubt(const Lab& lab, const Language& language, const Workspace& workspace,
                          const std::string& error, bool is_of_build);

}  // namespace ordain::grader
