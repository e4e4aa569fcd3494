// Chooses the scenario that a system's name stands for under a command's options.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/request/request.h"

namespace ordain {

struct ScenarioCandidate {
  std::string path;
  std::string text{};      // of a generated scenario; empty: read the path
  SettingList settings{};  // these come before the command's
  std::string warning{};   // reported if this one is used
  bool is_plain = false;   // it is generated, because the settings rule out the main swarm
};

// Returns the scenarios to try for a path or name, in order; the first that loads is meant.
// `inputs` has the values of --input. Throws InputError for an unknown name.
std::vector<ScenarioCandidate> scenario_candidates(const Registry& registry,
                                                   const std::string& word,
                                                   const ScenarioRequest& request,
                                                   const std::vector<std::string>& inputs);

// Returns a bundled file, under its system's name if it is a swarm.
ScenarioCandidate swarm_candidate(const std::string& file);

// Returns the scenario that shows a mutant of `protocol`, changed to expect a pass. There is one
// only if `word` names a bundled system, and the request has nothing but that mutant.
std::optional<ScenarioCandidate> mutant_candidate(const Registry& registry, const std::string& word,
                                                  const ScenarioRequest& request,
                                                  const std::string& protocol);

// Returns whether the protocol's main swarm lists its servers, and would leave further ones idle.
inline bool lists_ring_members(const std::string& protocol) {
  return protocol == "ring_store" || protocol == "placement";
}

// Returns whether a value of --input is a path without an input's name.
inline bool is_unnamed_input(const std::string& typed) {
  return !typed.empty() && typed.find('=') == std::string::npos;
}

}  // namespace ordain
