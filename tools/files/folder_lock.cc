#include "tools/files/folder_lock.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <set>
#include <utility>

#include "tools/files/path_claims.h"
#include "tools/process/interrupt.h"

namespace ordain {
namespace {

thread_local std::set<std::filesystem::path> held_folder_locks;

bool names_open_file(const std::filesystem::path& path, int file) {
  struct stat named {};
  struct stat opened {};
  return ::lstat(path.c_str(), &named) == 0 && ::fstat(file, &opened) == 0 &&
         named.st_ino == opened.st_ino;
}

}  // namespace

FolderLock::FolderLock(const std::filesystem::path& folder)
    : path_(resolved_path(folder / ".") / ".ordain-lock") {
  if (!held_folder_locks.insert(path_).second) {
    path_.clear();
    return;
  }
  constexpr int kPauseMicroseconds = 2000;
  const auto start = std::chrono::steady_clock::now();
  while (is_held_by_another()) {
    if (std::chrono::steady_clock::now() - start > std::chrono::seconds(interrupted() ? 1 : 60))
      return;
    ::usleep(kPauseMicroseconds);
  }
}

FolderLock::~FolderLock() {
  held_folder_locks.erase(path_);
  if (file_ < 0) return;
  ::unlink(path_.c_str());
  ::close(file_);
}

// The previous holder may have removed the file between the open and the lock.
bool FolderLock::is_held_by_another() {
  constexpr mode_t kForEveryone = 0666;
  file_ = ::open(path_.c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, kForEveryone);
  if (file_ < 0) return false;
  const bool is_locked = ::flock(file_, LOCK_EX | LOCK_NB) == 0;
  if (is_locked ? names_open_file(path_, file_) : errno != EWOULDBLOCK) return false;
  ::close(std::exchange(file_, -1));
  return true;
}

}  // namespace ordain
