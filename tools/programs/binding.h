// Binds the program that the command line names to the protocol that runs it.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/protocol.h"
#include "tools/files/saved_program.h"
#include "tools/programs/launcher.h"

namespace ordain::programs {

// Each of `variables` is NAME=VALUE, or NAME for the value that this process has. Throws
// InputError.
ProgramCommand program_command(const std::string& bin, const std::vector<std::string>& arguments,
                               const std::vector<std::string>& variables);

// Throws InputError if the command asks for the leak checker, which needs ptrace.
void refuse_leak_check(const ProgramCommand& command);
// Throws InputError if it tells a test runner to list its tests instead of running them.
void refuse_test_listing(const ProgramCommand& command);

// Returns the protocol "maelstrom" with that command as its servers. Throws InputError.
Protocol bind_program(const std::string& bin, const std::vector<std::string>& arguments,
                      const std::vector<std::string>& variables, const SavedProgram& saved = {});

}  // namespace ordain::programs
