// The hashes that a repro keeps of its program and of the files that the program has read. A
// repro's paths are only compared with those that a run reports, and are never opened.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/scenario.h"
#include "tools/files/warnings.h"

namespace ordain {

// Returns null unless the scenario's servers are a program, and the user has named it.
ProgramLauncher* launcher_of(const Registry& registry, const std::string& protocol);

// Records the files that a program's command names as inputs (path_claims.h), also in NAME=FILE.
void note_command_inputs(const std::vector<std::string>& words);

// Whether this executable is Ordain itself, and not a user's program that links the library.
bool has_only_bundled_protocols();
void set_only_bundled_protocols(bool only);

// Returns "x86-64" or "arm64", the processor on which this build runs programs.
std::string own_processor();
// Sets "processor" in the tree's `repro` object.
void record_processor(Value& tree);
// Returns the processor that ran a repro's program, or "" if it is this one or there is no program.
std::string other_processor(const Registry& registry, const Scenario& repro);

// Sets "processor", "versions", "variables", "folder" and "files" in the tree's `repro` object. The
// files are complete once the program has run in this process.
void record_program_files(Value& tree, ProgramLauncher& launcher);

struct ChangedFiles {
  std::vector<std::string> changed;  // read with other contents, by their present paths
  std::vector<std::string> unread;   // recorded, but not read now
  std::vector<std::string> added;    // read now, but neither recorded nor part of the system
  std::vector<std::string> unknown;  // secrets whose hashes have another key
};

// Compares a repro with what its replay has read. A file that has only moved is unchanged.
ChangedFiles changed_program_files(const Scenario& repro, ProgramLauncher& launcher);

// Throws InputError if a variable whose value the repro withholds is missing, or has another value.
void require_same_variables(const Registry& registry, const Scenario& repro);

// Returns the outermost folder around each added file that the saved run may have lacked too, or
// else that file. Such a folder holds neither a recorded file nor the working directory.
std::vector<std::string> added_folders(const Scenario& repro, ProgramLauncher& launcher);

// Returns whether files have changed, and all belong to the system or to fetched packages of the
// saved versions.
bool only_system_files_changed(const Scenario& repro, ProgramLauncher& launcher);

// Warns of each package and variable that differs from the saved one. A repro selects neither.
void warn_of_other_selection(const Scenario& repro, ProgramLauncher& launcher, const Warn& warn);

}  // namespace ordain
