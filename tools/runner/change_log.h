// The changes to a node's files that the runner has yet to report (ProgramStart::disk).
//
// Stores to a shared mapping make no system call. The log therefore keeps the reported contents of
// each mapped file, and finds the stores by comparing them with the real file.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include "sim/core/file_changes.h"
#include "tools/runner/os.h"

namespace ordain::runner {

class ChangeLog {
 public:
  void add(FileChange change);
  std::vector<FileChange> take() { return std::exchange(changes_, {}); }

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
};

}  // namespace ordain::runner
