// Finds the folder of a class's download that has the submissions, and lists its entries.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "tools/programs/grader/class/class_members.h"

namespace ordain::grader {

struct ClassDownload {
  std::vector<ClassEntry> entries{};
  std::vector<std::string> hidden{};      // the sources and archives whose names begin with a dot
  std::string place{};                    // the folder that has the entries, for people
  std::unique_ptr<Workspace> unpacked{};  // holds the files of an archive

  std::string system() const;  // such as "Canvas"; empty if no name has a known form
};

// Leaves out the entries that contain one of the paths in `own`. Throws InputError.
ClassDownload read_class_download(const Lab& lab, const std::string& path,
                                  const std::vector<std::string>& own, const GradeOptions& options);

}  // namespace ordain::grader
