// The options --faults and --nemesis, and the warnings about what became of their faults.
#pragma once

#include <CLI/CLI.hpp>

#include "sim/check/conclusion/conclusion.h"
#include "sim/scenario/request/request.h"
#include "tools/files/warnings.h"

namespace ordain::cli {

// `choices` describes the words in the help.
void add_fault_options(CLI::App& verb, std::vector<std::string>& words, FaultOption& given,
                       const std::string& choices);
void add_fault_options(CLI::App& verb, ScenarioRequest& request);

// Throws InputError for `--faults crash pause`, whose last word would be a file or an argument.
void require_commas_in_faults(const std::vector<std::string>& words);

// Returns a warning if a correct protocol may fail under the named faults. fault_warnings() has it
// too.
Warnings intolerance_warnings(const Registry& registry, const FaultSelection& named,
                              const Scenario& scenario);

// `scenario` is as it was loaded, before any sampling.
Warnings fault_warnings(const Registry& registry, const FaultSelection& named,
                        const Scenario& scenario, const Conclusion& conclusion,
                        bool is_one_of_several = false);

}  // namespace ordain::cli
