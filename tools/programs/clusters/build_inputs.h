// Records the files and variables on which a build depends, to decide whether two builds had the
// same sources. Their results may still differ, as by a date.
#pragma once

#include <iosfwd>
#include <map>
#include <string>

#include "tools/programs/clusters/file_tracer.h"

namespace ordain::clusters {

class BuildInputs {
 public:
  // The files in the build's own folder are no inputs. If that folder has a copy of a `project`,
  // each path in it stands for the same path in the project.
  BuildInputs(const std::string& build_folder, std::string project);

  // The first read or write decides whether a file is a source or a result.
  void add(const std::string& path, FileUse use);
  // Takes a relative path that has changed since it was copied. The build may have seen old
  // contents.
  void note_late_edit(const std::string& source);
  void mark_incomplete() { is_complete_ = false; }
  // Must be called after the build, and before the functions below.
  void finish();

  // An incremental build reads only some of the earlier build's inputs, so this function examines
  // the others itself. A new file that was only listed, such as a saved failure, counts only if the
  // build has made new files too.
  bool are_same_as(const BuildInputs& earlier, bool has_new_results) const;

  friend std::ostream& operator<<(std::ostream& out, const BuildInputs& inputs);
  friend std::istream& operator>>(std::istream& in, BuildInputs& inputs);

 private:
  struct File {
    FileUse use = FileUse::lookup;
    std::string state{};
  };

  void record(const std::string& path, FileUse use);

  std::string build_folder_, project_;
  uint64_t environment_ = 0;  // a hash
  bool is_complete_ = true;
  std::map<std::string, File> files_;
};

}  // namespace ordain::clusters
