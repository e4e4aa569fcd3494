// Copies a project into the folder of its build, because a Procfile's build works among the
// sources. The functions throw std::filesystem::filesystem_error and Interrupted.
#pragma once

#include "tools/programs/clusters/builds/build_inputs.h"

namespace ordain::clusters {

// Returns the project's files, as a new copy would have them. It lacks the unreadable ones.
Snapshot snapshot_of_project(const std::filesystem::path& project, const Snapshot& known);

// Returns the files of a built copy, as the nodes get them.
Snapshot snapshot_of_copy(const std::filesystem::path& copy, const std::filesystem::path& project,
                          const Snapshot& known);

// Returns the paths of the project's files that are new, gone or different.
std::set<std::string> changed_sources(const std::filesystem::path& project, const Snapshot& before);

// Returns a source that has changed since the `last` build and requires a new copy, or "". Such a
// source would replace one of the build's own files, or is older than that build. It may then be an
// outdated result of a native build, which only its original time reveals.
std::string conflicting_source(const std::filesystem::path& copy, const Snapshot& copied,
                               const BuildInputs& last, const Snapshot& sources);

// Updates a copy of the files `copied` to `sources`, and returns what it has copied. The build's
// own files stay. A new copy keeps the files' times. Later, a new or edited file gets the current
// time, so that it is newer than the build's results. `built` has files that are known to exist in
// the copy.
Snapshot update_project_copy(const std::filesystem::path& project,
                             const std::filesystem::path& copy, const Snapshot& copied,
                             const Snapshot& built, Snapshot sources);

// Makes the newly copied files of machine code older than all sources, so that the build remakes
// those that a native build has left. Returns whether there are any.
bool backdate_binaries(const std::filesystem::path& copy, const Snapshot& copied,
                       const Snapshot& sources);

}  // namespace ordain::clusters
