// The options --mutant and --nemesis. In a list of --set's values they are the entries
// "--mutant=NAME" and "--nemesis=FAULT", so they reach every place that loads the scenario again.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sim/scenario/scenario.h"

namespace ordain {

inline constexpr std::string_view kMutantSetting = "--mutant=";
inline constexpr std::string_view kNemesisSetting = "--nemesis=";

// Returns the settings as options for a shell, each with a space before it.
std::string setting_words(const std::vector<std::string>& settings);

// Returns the values of --nemesis for a scenario.
std::vector<std::string> scenario_nemesis_names();

// Does what read_scenario() does. --nemesis applies before --set, and --mutant after it.
Scenario read_with_named_settings(Value tree, const std::string& source, const Registry& registry,
                                  std::vector<std::string> settings, InputSource* files);

}  // namespace ordain
