// Packs the folders of programs into a tar archive. Unlike a folder among the artifacts of a CI
// job, it keeps every name, mode, time, link, hole and empty directory.
#pragma once

#include <optional>
#include <string>

#include "tools/files/program_folder.h"

namespace ordain::programs {

// Returns the archive, with the folder NODE for each node, or nothing if it would have more than
// `most_bytes`. It omits sockets and pipes.
std::optional<std::string> folder_archive(const FoldersByNode& folders, uint64_t most_bytes);

}  // namespace ordain::programs
