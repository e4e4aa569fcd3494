// Where scenarios lie: ./scenarios, or else those of the source tree that the program was built in,
// or of the package that it came with, found by walking up from the executable.
#pragma once

#include <string>
#include <vector>

namespace ordain {

std::string scenarios_folder();  // empty where there is none

// Returns the folder of the bundled scenarios, even in a project that has its own; "" if none.
std::string bundled_folder();

// Returns the real path of the package's share/ordain, or of the source tree's scenarios; "" if
// there is none. Unlike bundled_folder(), it is never a copy in the working directory.
std::string installation_folder();

// Returns the folder of a user's project, which has the file swarm.json; "" if there is none.
std::string project_scenarios_folder();

// "scenarios/raft/happy_path.json", as all documents have it, is the shipped file wherever one is.
std::string shipped_file(const std::string& path);

// Every scenario file, sorted by path; empty where there is no such folder.
std::vector<std::string> scenario_files();
std::vector<std::string> scenario_files_in(const std::string& folder);

// Such a folder has earlier versions of scenarios or lessons, which no list shows.
inline bool is_replaced_folder(const std::string& path) { return path.starts_with("until_0_"); }

// The path of the scenario file with this name: "leader_crash", or where several are called so,
// with as much of its folder as tells them apart, "raft/leader_crash". None: "".
std::string scenario_called(const std::string& name);

}  // namespace ordain
