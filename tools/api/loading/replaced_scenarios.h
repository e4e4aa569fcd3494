// Release 0.11 replaced seven bundled scenarios with stories of the same names. Their old files are
// in scenarios/until_0_10, for the commands, tokens and saved campaigns that fit only those.
// The explorer's model/links.ts makes the same choice for links.
#pragma once

#include <string>
#include <vector>

#include "tools/api/loading/scenario_candidates.h"

namespace ordain {

inline constexpr const char* kReplacedFolder = "until_0_10/";

// Returns whether the file is one of the seven stories, or one of their old files.
bool has_two_versions(const std::string& file);

// Returns the versions of a file to try, in order.
std::vector<ScenarioCandidate> versions_to_try(const Registry& registry, const std::string& file,
                                               const ScenarioRequest& request);

}  // namespace ordain
