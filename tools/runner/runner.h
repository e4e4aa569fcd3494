// Runs an unmodified Linux program as an ordain::Program. README.md describes the design.
//
// A Program belongs to the thread that launched or copied it, which is ptrace's rule. Another
// thread, or a forked process, may only destroy it; copy() returns null there.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <vector>

#include "sim/core/program.h"

namespace ordain::runner {

struct Command {
  std::vector<std::string> arguments;    // [0] is an absolute path
  std::vector<std::string> environment;  // "NAME=VALUE"; adds to and overrides a fixed one
  std::string scratch;                   // an existing folder, below which node folders are made
};

// The program starts with the first step. Throws RunAborted if the runner fails.
std::unique_ptr<Program> launch(const Command& command, const ProgramStart& start);

// Returns "" if the runner works here, and otherwise why not and what to change.
std::string why_unavailable();

// Returns false if RDRAND and RDSEED cannot be hidden, or if ORDAIN_REAL_CPUID is set.
bool traps_cpuid();

// Returns the absolute paths of the regular files outside node folders that this process's programs
// have opened or executed. Requires that no other thread is running a program.
const std::set<std::string>& files_opened();

}  // namespace ordain::runner
