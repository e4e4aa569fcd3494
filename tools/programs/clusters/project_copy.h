// Copies a project into the folder of its build, because a Procfile's build works among the
// sources. The functions throw std::filesystem::filesystem_error and Interrupted.
#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <string>

namespace ordain::clusters {

// By relative path, a text that changes with the file. A folder precedes its entries.
using SourceStamps = std::map<std::string, std::string>;

// Copies the files that have changed since the last call, and removes the copies of those that are
// gone. The build's own files stay. The first call keeps the files' times. Later, a new or edited
// file gets the current time, so that it is newer than the build's results.
void update_project_copy(const std::string& project, const std::string& copy);

SourceStamps stamps_of_sources(const std::filesystem::path& project);
// Returns the sources' stamps as of the copy's last update.
SourceStamps stamps_of_copies(const std::filesystem::path& copy);

// Returns the paths that were added, edited or removed.
std::set<std::string> changed_sources(SourceStamps before, const SourceStamps& after);

}  // namespace ordain::clusters
