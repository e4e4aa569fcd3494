// Lets one command at a time examine a folder and act on what it finds, as when it takes a free
// name. The lock is a hidden file, which exists only while it is held.
#pragma once

#include <filesystem>

namespace ordain {

// A thread may nest locks of one folder. Saving matters more than the lock, so the work goes ahead
// without it if the file system has none, or if its holder seems to be suspended.
class FolderLock {
 public:
  explicit FolderLock(const std::filesystem::path& folder);
  ~FolderLock();
  FolderLock(const FolderLock&) = delete;
  FolderLock& operator=(const FolderLock&) = delete;

 private:
  bool is_held_by_another();  // takes the lock otherwise

  std::filesystem::path path_;  // empty for a nested lock
  int file_ = -1;
};

}  // namespace ordain
