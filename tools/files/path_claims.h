// Records the files that this process reads and writes, so that no output replaces an input or
// another output. Paths are compared by the file that they lead to, whether or not it exists yet.
// Devices and pipes have no contents to lose, and may be shared.
//
// Conflicts throw InputError, whichever of the two files is named first.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "tools/files/warnings.h"

namespace ordain {

// The duration of one command. The outermost scope starts without any claims, so that one call of
// the library may replace a file that an earlier call has read.
class PathClaimScope {
 public:
  PathClaimScope();
  ~PathClaimScope();
  PathClaimScope(const PathClaimScope&) = delete;
  PathClaimScope& operator=(const PathClaimScope&) = delete;
};

// Records an input. read_file() calls this.
void note_input(const std::string& path);
// Records that every file below `folder` that matches `pattern` (input_files.h) is an input.
void note_input_folder(const std::filesystem::path& folder, const std::string& pattern = "**");

// Claims a file for an option, which may claim it again. `replaceable` is the one input that the
// file may replace. From the first claim on, a closed pipe or a file size limit makes a write fail
// and no longer ends the process, so that the claimed files are still written.
void claim_output(const std::string& option, const std::string& path,
                  const std::string& replaceable = "");
// Claims a folder. Several options may share it.
void claim_output_folder(const std::string& option, const std::string& path);
// Throws if a later run would read the file at `path` as a part of an input folder.
void require_outside_inputs(const std::string& option, const std::filesystem::path& path);
// Returns a warning for each option that has claimed such a file.
Warnings outputs_inside_inputs();

// Whether the file is an input, or the output of an option other than `except`.
bool is_claimed(const std::string& path, const std::string& except = "");
std::vector<std::filesystem::path> claimed_outputs_in(const std::filesystem::path& folder);

// Returns the absolute path without links. Follows a link whose target does not exist yet, too.
std::filesystem::path resolved_path(const std::filesystem::path& path);
// Returns the descriptor that a path such as /dev/stdout or /dev/fd/3 names, or -1.
int named_descriptor(const std::string& path);

}  // namespace ordain
