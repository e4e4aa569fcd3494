// Decides which program `ordain serve` runs: that of --bin, or the one in a lab's folder.
#pragma once

#include <memory>
#include <optional>

#include "tools/cli/options/program_options.h"
#include "tools/explorer/server/served_program.h"
#include "tools/programs/grader/lab/lab.h"

namespace ordain::cli {

// Reads the lab of --lab. Throws InputError, also if it has no program that a page can play.
grader::Lab named_lab(const std::string& path, const Warn& warn);
// Returns the lab in the folder, if there is one with such a program. Warns of an invalid one.
std::optional<grader::Lab> lab_in(const std::string& folder, const Warn& warn);

// Returns null without --bin and without a lab. `workload` may be empty. Throws InputError.
std::shared_ptr<explorer::ServedProgram> served_program(ProgramOptions options,
                                                        const std::optional<grader::Lab>& lab,
                                                        const std::string& workload);

// Jobs run in folders of their own, so they get absolute paths.
std::vector<std::string> options_for_jobs(const ProgramOptions& program);

}  // namespace ordain::cli
