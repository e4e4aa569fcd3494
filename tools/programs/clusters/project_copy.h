// Copies a project into the folder of its build, because a Procfile's build works among the
// sources. The functions throw std::filesystem::filesystem_error and Interrupted.
#pragma once

#include "tools/programs/clusters/snapshot.h"

namespace ordain::clusters {

// Returns the project's files, as a new copy would have them.
Snapshot snapshot_of_project(const std::filesystem::path& project, const Snapshot& known);

// Returns a changed source that requires a new copy, or "". Such a source would replace one of the
// build's own files, or is older than the last update, at `copied_at`. It may then be an outdated
// result of a native build, which only its original time reveals.
std::string conflicting_source(const std::filesystem::path& copy, const Snapshot& copied,
                               int64_t copied_at, const Snapshot& sources);

// Updates a copy of the files `copied` to `sources`, and returns what it has copied. The build's
// own files stay. A new copy keeps the files' times. Later, a new or edited file gets the current
// time, so that it is newer than the build's results.
Snapshot update_project_copy(const std::filesystem::path& project,
                             const std::filesystem::path& copy, const Snapshot& copied,
                             Snapshot sources);

}  // namespace ordain::clusters
