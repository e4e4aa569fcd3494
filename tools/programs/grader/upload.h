// Reads the source files of a folder, an archive or a single file into memory, within fixed limits.
//
// An archive counts as a folder of its name. Python's zipfile and tarfile read it, in the
// workspace. Links, hidden files and the folders of tools are left out, and text becomes UTF-8 with
// LF.
#pragma once

#include <string>
#include <vector>

#include "tools/programs/grader/workspace.h"

namespace ordain::grader {

struct Upload {
  Files files;
  std::vector<std::string> skipped;  // a sentence for each source file or archive that was not read
};

Upload read_upload(const Lab& lab, const std::string& path, const Workspace& workspace);

// Returns true for a file or folder that a tool has left, such as .git and __MACOSX.
bool is_clutter(const std::string& name);

}  // namespace ordain::grader
