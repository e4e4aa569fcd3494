// Names that stand for scenarios wherever a scenario file is expected:
//
//   raft, 2pc          the system's swarms; for a protocol without one, its starter scenario
//   my_kv              the same; with `uses_project_scenarios`, the swarms of the user's project
//   explore/2pc        a cluster that is small enough for model checking
//   2pc/deadlocks      a bundled file, without "scenarios/" and ".json"
//
// A name means the same for `run`, `fuzz` and `shrink`, so a seed of one replays in the others.
#pragma once

#include <string>
#include <vector>

#include "sim/scenario/protocol.h"

namespace ordain {

// They have the earlier versions of bundled scenarios, for saved links, seed tokens and campaigns.
inline constexpr const char* kReplacedFolders[] = {"until_0_14", "until_0_10"};

// Returns the version of `file` in the nearest such folder beside or above it, or else `file`.
std::string replaced_file(const std::string& file, const std::string& folder);
// The same for a command's word, which is a name or a path.
std::string replaced_word(const Registry& registry, const std::string& word,
                          const std::string& folder);

struct NamedScenario {
  // The first file is the scenario. The others are the system's further swarms.
  std::vector<std::string> files{};
  std::string text{};  // of a generated scenario, which has no file

  bool found() const { return !files.empty() || !text.empty(); }
};

// Returns whether `word` has the form of a name, and no file hides it. Neither a folder does, nor
// this program, which is often called like its protocol.
bool may_be_scenario_name(const std::string& word);

// Throws InputError if the word names a bundled system whose files are missing.
NamedScenario find_named_scenario(const Registry& registry, const std::string& word);

// Returns the name under which a bundled swarm is reported, such as "2pc" or "raft_lease", or ""
// for another file. The files all say "swarm", and saved campaigns depend on their text.
std::string system_swarm_name(const std::string& file);

// Throws InputError with a suggestion if `word` looks like a name, and nothing has that path.
void refuse_unknown_name(const Registry& registry, const std::string& word);

// Returns the short names of all bundled scenarios, sorted.
std::vector<std::string> bundled_scenario_names();
// Returns those in the protocol's folder, without that folder.
std::vector<std::string> scenarios_of_protocol(const std::string& protocol);

}  // namespace ordain
