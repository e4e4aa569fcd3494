#include "tools/programs/clusters/builds/cache_entry.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <filesystem>
#include <utility>

#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "tools/process/interrupt.h"
#include "tools/programs/clusters/placeholders.h"

namespace ordain::clusters {
namespace {

namespace fs = std::filesystem;

// Returns null on an error. The lock is released explicitly, because a daemon that a build has
// started keeps a copy of the descriptor.
std::shared_ptr<const int> open_lock(const std::string& path) {
  const int descriptor = open(path.c_str(), O_CREAT | O_RDWR | O_CLOEXEC, 0666);
  if (descriptor < 0) return nullptr;
  const auto number = std::make_shared<const int>(descriptor);
  return {number.get(), [number, owner = getpid()](const int*) {
            if (getpid() == owner && !interrupted()) flock(*number, LOCK_UN);
            close(*number);
          }};
}

// Also succeeds on a file system without locks.
bool try_exclusive_lock(int descriptor) {
  return flock(descriptor, LOCK_EX | LOCK_NB) == 0 || errno != EWOULDBLOCK;
}

bool has_lease(const std::string& folder) {
  const auto lock = open_lock(folder + ".used");
  return lock && !try_exclusive_lock(*lock);
}

// Some tools, such as Go, make their folders read-only.
std::error_code remove_cache_tree(const std::string& folder) {
  std::error_code error;
  fs::remove(folder + CacheEntry::kManifest, error);
  for (fs::recursive_directory_iterator at(folder, error), end; at != end; at.increment(error)) {
    if (fs::is_directory(at->symlink_status(error))) chmod(at->path().c_str(), S_IRWXU);
  }
  fs::remove_all(folder, error);
  return error;
}

// The empty lock file stays, because another process may be waiting for it.
void remove_cache_entry(const std::string& folder) {
  if (has_lease(folder)) return;
  for (const char* suffix : {".state", "", ".kept", ".old", ".log", ".used"}) {
    if (remove_cache_tree(folder + suffix)) return;  // a later command tries again
  }
}

void prune_entries(const fs::path& parent, uint64_t days) {
  constexpr time_t kSecondsPerDay = 86'400;
  std::error_code error;
  for (fs::directory_iterator at(parent, error), end; at != end; at.increment(error)) {
    if (at->path().extension() != ".lock") continue;
    const std::string folder = (parent / at->path().stem()).string();
    struct stat used {};
    if (stat((folder + ".used").c_str(), &used) != 0 && stat(folder.c_str(), &used) != 0) continue;
    if (std::cmp_less((std::time(nullptr) - used.st_mtime) / kSecondsPerDay, days)) continue;
    const auto lock = open_lock(at->path().string());
    if (lock && try_exclusive_lock(*lock)) remove_cache_entry(folder);
  }
}

}  // namespace

CacheEntry::CacheEntry(const ClusterFile& file, Template place, const std::string& name,
                       uint64_t hash)
    : file_(file),
      place_(std::move(place)),
      folder_(cache_folder() + '/' + name + '-' + hex64(hash)) {
  if (cache_folder().empty()) {
    refuse("there is no folder for the cache", "set HOME or XDG_CACHE_HOME");
  }
  std::error_code error;
  fs::create_directories(fs::path(folder_).parent_path(), error);
  lock_ = open_lock(folder_ + ".lock");
  lock_error_ = error ? error.value() : errno;
  constexpr useconds_t kPollMicroseconds = 20'000, kSilentPolls = 100;
  for (uint64_t polls = 0; lock_ && !try_exclusive_lock(*lock_); ++polls) {
    if (interrupted()) throw Interrupted{};
    if (polls == kSilentPolls) {
      std::fputs(("waiting for the process that holds " + folder_ + ".lock\n").c_str(), stderr);
    }
    usleep(kPollMicroseconds);
  }
}

int CacheEntry::require_lock() const {
  if (!lock_) refuse_writing(std::strerror(lock_error_));
  return *lock_;
}

std::shared_ptr<const void> CacheEntry::lease() const {
  const auto out = open_lock(folder_ + ".used");
  if (!out) return nullptr;
  flock(*out, LOCK_SH);
  futimens(*out, nullptr);
  return out;
}

bool CacheEntry::is_leased() const { return has_lease(folder_); }

void CacheEntry::clear() const {
  require_lock();
  std::error_code error = remove_cache_tree(folder_);
  if (!error) fs::create_directory(folder_, error);
  if (error) refuse_writing(error.message());
}

void CacheEntry::remove_unless_leased() const {
  if (lock_) remove_cache_entry(folder_);
}

void CacheEntry::refuse(const std::string& message, const std::string& suggestion) const {
  throw mistake_in(place_, file_, {"", message, "", suggestion});
}

void CacheEntry::refuse_writing(const std::string& cause) const {
  refuse(folder_ + " cannot be written: " + cause, "set XDG_CACHE_HOME to another folder");
}

void prune_cache() {
  constexpr uint64_t kDaysForBuilds = 30;
  const fs::path cache = cache_folder();
  if (cache.empty()) return;
  const char* setting = std::getenv("ORDAIN_CACHE_DAYS");
  std::optional<uint64_t> days;
  if (setting != nullptr && *setting != '\0') {
    days = parse_u64(setting);
    if (!days) {
      throw InputError("ORDAIN_CACHE_DAYS",
                       Problem{"", to_json(std::string(setting)) + " is not a number of days",
                               "a whole number, such as 30", ""});
    }
    prune_entries(cache / "packages", *days);
  }
  for (const char* kind : {"builds", "clusters"}) {
    prune_entries(cache / kind, days.value_or(kDaysForBuilds));
  }
}

}  // namespace ordain::clusters
