// Loads scenario files with the protocols of this program.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/request/request.h"
#include "tools/files/scenario_files.h"
#include "tools/files/warnings.h"

namespace ordain::cli {

using ordain::scenario_called, ordain::scenario_files, ordain::scenarios_folder,
    ordain::shipped_file;

// Reads and checks one file against the built-in protocols. Settings are those of --set; beside
// what sim/scenario/settings.h reads, "@FILE" stands for the list of a file's lines. `inputs`: of
// --input.
Scenario load_scenario_file(const std::string& path, const ScenarioRequest& request = {},
                            const std::vector<std::string>& inputs = {});

// Returns one warning with all the problems, or none.
Warnings warnings_about(const Scenario& scenario, const std::vector<Problem>& problems);

// For a word that another subcommand has refused: returns the command that runs it if it is a
// scenario's file or name, or else "".
std::string command_for_scenario(const std::string& word);

}  // namespace ordain::cli
