// Finds the submissions in a class's folder or archive, and groups their files by student.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "tools/programs/grader/class_table.h"

namespace ordain::grader {

struct ClassMember {
  ClassRow row;                     // without marks
  std::vector<UploadPart> parts{};  // from the earliest upload to the latest
  std::string problem{};            // why it cannot be graded, if that is known already
};

struct ClassDownload {
  std::vector<ClassMember> members{};
  std::string system{};                   // such as "Canvas"; empty if each entry is one submission
  std::string place{};                    // the folder that has the entries, for people
  std::unique_ptr<Workspace> unpacked{};  // holds the files of an archive
};

// Leaves out the entries that contain one of the paths in `own`. Throws InputError.
ClassDownload read_class_download(const Lab& lab, const std::string& path,
                                  const std::vector<std::string>& own, const GradeOptions& options);

}  // namespace ordain::grader
