// The changes to a node's files that the runner has yet to report.
//
// Stores to a shared mapping make no system call. The log therefore keeps the reported contents of
// each mapped file, and finds the stores by comparing them with the real file.
#pragma once

#include <map>
#include <set>
#include <utility>
#include <vector>

#include "sim/core/crash_point.h"
#include "sim/core/file_changes.h"
#include "tools/programs/runner/os.h"

namespace ordain::runner {

class ChangeLog {
 public:
  void add(FileChange change);
  std::vector<FileChange> take() { return std::exchange(changes_, {}); }
  void name_file(uint64_t inode, const std::string& path) { names_[inode] = path; }
  bool is_dirty(uint64_t inode) const { return dirty_.contains(inode); }
  bool has_new_names() const { return has_new_names_; }  // since the last sync of anything
  StalePages& stale_pages() { return stale_; }

  uint64_t count() const { return count_; }  // of all changes so far
  uint64_t syncs() const { return syncs_; }
  const CrashPoint& last_call() const { return last_call_; }  // that has made a change

  // Watches a file that the program maps, or may later make, writable.
  void watch(uint64_t inode, const std::string& real_path, bool is_writable);
  // Makes a copy of the log watch the copy of a file.
  void move_watch(uint64_t inode, const std::string& real_path);
  // Returns the watched files. Without `all`, only those that were mapped writable.
  std::vector<uint64_t> watched(bool all) const;
  bool is_mapped_writable(uint64_t inode) const;
  size_t watched_bytes(uint64_t inode) const;
  // Adds the stores to a watched file as writes, and returns their size. Stops above `at_most`.
  size_t find_stores(uint64_t inode, size_t at_most);

 private:
  struct Watched {
    Descriptor file;
    FileContents reported;
    bool is_writable = false;
  };

  std::vector<FileChange> changes_;
  std::map<uint64_t, Watched> watched_;
  std::map<uint64_t, std::string> names_{{FileImage::kRoot, "."}};  // the latest one of each inode
  std::set<uint64_t> dirty_;  // the files with a write since their last sync
  uint64_t count_ = 0, syncs_ = 0;
  CrashPoint last_call_;
  StalePages stale_;
  bool has_new_names_ = false;
};

}  // namespace ordain::runner
