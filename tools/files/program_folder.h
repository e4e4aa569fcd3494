// Copies the folders of programs from a run to the user's disk.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "sim/core/file_changes.h"
#include "tools/files/warnings.h"

namespace ordain {

using FoldersByNode = std::map<std::string, std::shared_ptr<const FileImage>>;

// Throws InputError if `to`/NODE holds anything, because a mix of two folders would mislead.
void require_unused_folder(const std::string& to, const std::string& node);

// CI services refuse artifacts with some characters in their names. A `portable` name has those,
// and "%", as in a URL: "10%3A00.db".
enum class FileNames : uint8_t { real, portable };

// Writes each folder to `to`/NODE: the smallest entries first, until their sizes reach `budget`
// bytes. Returns a line for each entry that is left out, as are links that may lead out of their
// folder. Throws InputError.
std::vector<std::string> write_program_folders(const FoldersByNode& folders, const std::string& to,
                                               uint64_t budget, FileNames names = FileNames::real);

// Does the same for --output, without a budget, and warns of the entries that are left out.
void export_program_folders(const FoldersByNode& folders, const std::string& to, const Warn& warn);

// Returns the size of each regular file, by its path.
std::map<std::string, uint64_t> file_sizes(const FileImage& folder);

}  // namespace ordain
