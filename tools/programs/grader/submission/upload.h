// Reads the source files of a folder, an archive or a single file into memory, within fixed limits.
//
// An archive counts as a folder of its name. Python's zipfile and tarfile read it, in the
// workspace. Links, hidden files and the folders of tools are left out, and text becomes UTF-8 with
// LF.
#pragma once

#include <string>
#include <vector>

#include "tools/programs/grader/submission/workspace.h"

namespace ordain::grader {

struct Upload {
  Files files;
  std::vector<std::string> skipped;  // a sentence for each source file or archive that was not read
  std::vector<std::string> unread{};    // the paths of hidden files, and of those of other kinds
  std::vector<std::string> replaced{};  // the paths for which a later part had other contents
};

struct UploadPart {
  std::string path;
  std::string name{};  // within the upload; empty if the part is a whole upload
};

Upload read_upload(const Lab& lab, const std::vector<UploadPart>& parts,
                   const Workspace& workspace);

// Extracts a class's archive into the workspace, which the programs' user then cannot enter.
// Returns the reason for a failure, or "". `damaged` gets the reason for each unusable file, by its
// absolute path.
std::string unpack_archive(const std::string& path, const Workspace& workspace,
                           std::map<std::string, std::string>& damaged);

bool is_archive_name(const std::string& name);

// Returns the first few paths as one line, and the number of the others.
std::string listed_files(std::vector<std::string> paths);

// Returns true for a file or folder that a tool has left, such as .git and __MACOSX.
bool is_clutter(const std::string& name);

}  // namespace ordain::grader
