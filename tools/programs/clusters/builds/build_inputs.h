// Records the files and variables from which the contents of a build's folder were made. They show
// whether an incremental build has missed a change, and whether two builds had the same sources.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "tools/programs/clusters/builds/file_tracer.h"
#include "tools/programs/clusters/builds/snapshot.h"

namespace ordain::clusters {

class BuildInputs {
 public:
  // A shell rewrites these between commands. The build's own shell sets them afresh.
  static constexpr const char* kShellVariables[] = {"_", "OLDPWD", "PWD", "SHLVL"};

  BuildInputs() = default;  // for reading
  // Begins a build. The files in its own folder are no inputs. If that folder has a copy of a
  // `project`, each path in it stands for the same path in the project.
  BuildInputs(const std::string& build_folder, std::string project);

  // The first read or write decides whether a file is a source or a result.
  void add(const std::string& path, FileUse use, const FileUser& user);
  void mark_incomplete() { is_complete_ = false; }
  // Ends the build, which has seen the project's files as `copied`.
  void finish(const Snapshot& copied, const BuildInputs& earlier);
  // Adds the inputs of the results that this build has reused.
  void inherit(const BuildInputs& earlier);

  // Each of these names a change that a build tool may not notice, or returns "".
  std::string changed_variable(const std::vector<std::string>& command) const;
  std::string removed_source() const;
  std::string change_missed_by(const BuildInputs& later) const;

  // Returns whether each file that the build has only read still has its contents.
  bool has_unchanged_sources() const;

  // Returns whether the sources still have their contents, and `later` has no new one. `folder` is
  // that of the cluster file. A new file that was only listed, such as a saved failure, counts only
  // if the later build has made new files too.
  bool has_sources_of(const BuildInputs& later, const std::string& folder,
                      bool has_new_results) const;
  uint64_t hash_of_sources() const;
  bool contains(const std::string& path) const { return files_.contains(path); }
  // The real paths that the build has changed outside the copy of its project, through a path in
  // that copy, its surroundings or the project. They are not saved.
  const std::set<std::string>& changed_originals() const { return changed_originals_; }
  bool is_complete() const { return is_complete_; }
  int64_t start_time() const { return start_time_; }

  friend std::ostream& operator<<(std::ostream& out, const BuildInputs& inputs);
  friend std::istream& operator>>(std::istream& in, BuildInputs& inputs);
  static BuildInputs read_format_of_0_11(std::istream& in);

 private:
  struct File {
    FileUse use = FileUse::lookup;
    bool is_written = false;
    FileState state{};
    std::set<FileUser> readers{}, inspectors{};  // the latter have looked it up; neither is saved

    bool is_result() const { return use == FileUse::write || use == FileUse::update; }
  };

  void note_change(const std::filesystem::path& path, FileUse use);
  void record(const std::string& path, FileUse use, const FileUser& user);
  std::set<FileUser> processes_that_skip(const BuildInputs& later) const;
  std::vector<std::string> changes_only_read_by(const BuildInputs& later) const;
  const File* find(const std::string& path) const;
  bool is_created_later(const std::string& path) const;

  std::string build_folder_, project_;
  bool is_complete_ = false;
  int64_t start_time_ = 0;                     // as in FileState
  int64_t start_second_ = 0;                   // as in `struct stat`
  std::map<std::string, uint64_t> variables_;  // the hashes of their values
  std::map<std::string, File> files_;
  std::set<std::string> changed_originals_;
  std::set<std::filesystem::path> entered_originals_;  // as by `make -C ../lib`
};

}  // namespace ordain::clusters
