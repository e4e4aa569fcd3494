// What saved runs have recorded of their programs. It is read before the programs are bound, to
// choose among the builds and packages that the command line leads to. No path in it is opened.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/base/rule_versions.h"

namespace ordain {

struct SavedProgram {
  bool is_repro = false;
  std::map<std::string, std::string> files{};     // hashes, by path
  std::map<std::string, std::string> versions{};  // by package
  std::string shard_group{};
  EngineRules rules{};
  std::string folder{};  // as in ProgramSelection

  // A saved run keeps arguments that a new test refuses.
  bool exists() const { return is_repro || rules.are_old(); }
};

// The files whose runs a command repeats or continues.
struct SavedRuns {
  std::string repro{};
  std::vector<std::string> campaigns{};  // resume files and shard reports, which need not exist
  std::string shard_group{};  // of the shard that this command runs; see shard_group_of()
  bool checks_fix = false;    // the repro selects only its folder, and no earlier program
};

// The result is empty if a file is damaged. The code that loads the file reports that. Throws
// InputError for an invalid folder.
SavedProgram read_saved_program(const SavedRuns& runs);

}  // namespace ordain
