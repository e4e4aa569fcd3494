// Reads scenarios and repros.
#pragma once

#include <ordain/version.h>

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/scenario.h"
#include "tools/files/warnings.h"

namespace ordain::api {

struct LoadOptions {
  std::vector<std::string> settings{};  // as for --set: "/network/loss=5%"
  std::vector<std::string> inputs{};    // as for --input: "text=books/"
  Warn warn = pass_to_warning_handler;
};

// Reads and validates the scenario file at `path`, together with the input files that it names.
// Throws InputError, whose problems() has every error of the file with its place and a suggestion.
//
// The result is a value that can be copied and run any number of times. Pass it to other functions
// only with a registry that has the same protocols.
Scenario load(const Registry& registry, const std::string& path, const LoadOptions& options = {});

// Does the same for a scenario given as JSON text. Its input files are relative to the working
// directory.
Scenario load_text(const Registry& registry, std::string_view json,
                   const LoadOptions& options = {});

// Returns a warning for each setting that can have no effect, such as a fault after the run's end.
std::vector<Problem> warnings(const Scenario& scenario);

}  // namespace ordain::api
