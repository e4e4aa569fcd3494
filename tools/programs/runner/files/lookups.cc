// Calls that look at files without changing them: stat, access, readlink, getdents and chdir.
//
// The runner answers them itself, without the details that differ between two runs.
#include <dirent.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <sys/statfs.h>
#include <sys/syscall.h>
#include <sys/sysmacros.h>
#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <sstream>

#include "sim/base/quirks/runner.h"
#include "tools/programs/runner/files/assertion_file.h"
#include "tools/programs/runner/files/disk_errors.h"
#include "tools/programs/runner/files/hidden_paths.h"
#include "tools/programs/runner/files/host_files.h"
#include "tools/programs/runner/files/modes.h"
#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/files/unnamed_files.h"
#include "tools/programs/runner/handlers.h"
#include "tools/programs/runner/time/query_loops.h"

namespace ordain::runner {
namespace {

constexpr int64_t kBlockSize = 4096;

timespec as_file_time(int64_t time) {
  const int64_t fraction = (time % kSecond + kSecond) % kSecond;  // also before 1970
  return {(time - fraction) / kSecond, fraction};
}

// If the project's files all had one date, make would test an outdated binary after an edit. It
// gets their real order, at a quarter of their times, so that they precede all that the run writes.
timespec date_for_make(const timespec& real) {
  return as_file_time(real.tv_sec * (kSecond / 4) + real.tv_nsec / 4);
}

// Programs compare inodes to learn whether two files are one, so each file needs its own. The
// project shares the device of the node's folder, or `find -xdev` would omit it.
void hide_real_inode(Machine& machine, const Place& place, struct stat& status) {
  constexpr uint64_t kFirstStream = 1 << 30;  // above those of simulated sockets
  if (place.area == Place::Area::device && (S_ISFIFO(status.st_mode) || S_ISSOCK(status.st_mode))) {
    if (place.socket_inode != 0) return;
    std::vector<ino_t>& known = machine.known_streams;
    const size_t index = std::find(known.begin(), known.end(), place.status.st_ino) - known.begin();
    if (index == known.size()) known.push_back(place.status.st_ino);
    status.st_ino = kFirstStream + index;
    return;
  }
  if (place.text || place.path.starts_with("/memfd:") || is_within(place.path, "/proc")) {
    status.st_dev = makedev(0, 2);
    if (!S_ISDIR(status.st_mode)) status.st_ino = 1;  // an open one has lost its path
    return;
  }
  const std::string path = path_in_node(machine.mounts, path_on_host(machine.mounts, place.path));
  status.st_dev = makedev(0, is_in_project_view(machine, path) ? 1 : 4);
  status.st_ino = inode_of_path(path);
  status.st_nlink = 1;
  if (!S_ISLNK(status.st_mode) && is_copied_file(machine.mounts, path))
    status.st_mode &= ~(S_IWGRP | S_IWOTH);  // the usual umasks differ in these
}

// A host's file keeps its modification time, on which Python's caches depend.
struct stat visible_status(Machine& machine, const Place& place) {
  struct stat status = place.status;
  const bool is_stable =
      place.is_on_host() && !is_within(place.path, "/proc") && !is_within(place.path, "/sys");
  const Folder::Inode* own = place.is_on_host() ? nullptr : machine.folder.find(status);
  if (!is_stable || !S_ISREG(status.st_mode) ||
      is_copied_file(machine.mounts, path_in_node(machine.mounts, place.path))) {
    status.st_mtim = as_file_time(own != nullptr ? own->modification_time() : MachineClock::kDate);
  }
  if (!is_stable) {
    // MariaDB syncs no log that is on the device of /dev/shm.
    status.st_dev = makedev(0, own == nullptr ? 2 : is_within(place.inner, kInnerShm) ? 3 : 1);
    status.st_ino = own != nullptr ? own->number : 1;
    if (S_ISSOCK(status.st_mode) && place.socket_inode != 0) status.st_ino = place.socket_inode;
    if (place.text && S_ISDIR(status.st_mode)) status.st_ino = hash_of_text(place.path) >> 33;
  }
  if (!machine.has(quirk::sorted_folders)) {
    if (own == nullptr) hide_real_inode(machine, place, status);
    if (own != nullptr && own->original != 0) status.st_ino = own->original;
  }
  if (S_ISDIR(status.st_mode)) {
    status.st_size = kBlockSize;
    status.st_nlink = 1;
  }
  if (is_unnamed(place.inner)) status.st_nlink = 0;
  status.st_uid = status.st_gid = 0;
  status.st_atim = status.st_ctim = status.st_mtim;
  if (own != nullptr && own->accessed) status.st_atim = as_file_time(*own->accessed);
  if (own != nullptr && own->mode) status.st_mode = (status.st_mode & S_IFMT) | *own->mode;
  status.st_blksize = kBlockSize;
  status.st_blocks = (status.st_size + kBlockSize - 1) / kBlockSize * (kBlockSize / 512);
  return status;
}

bool is_withheld(Machine& machine, const std::string& seen) {
  if (seen.ends_with("/__pycache__") && is_copied_file(machine.mounts, seen)) return true;
  const std::string path = path_on_host(machine.mounts, seen);
  if (machine.has(quirk::tmp_is_home) || !path.starts_with("/tmp/")) return false;
  machine.host_tmp.show_if_code(path);
  return !machine.host_tmp.shows(path);
}

// As on ext4, one hash orders the names of all folders. Installed software keeps the sorted order,
// because a test is not to blame for it.
void order_by_hash(Machine& machine, const Place& directory, std::vector<DirectoryEntry>& listing) {
  const bool varies = directory.area == Place::Area::own ||
                      directory.area == Place::Area::project ||
                      is_copied_file(machine.mounts, directory.path);
  if (!varies || !machine.folder_order) return;
  machine.has_shown_folder_order = true;
  std::multimap<uint64_t, DirectoryEntry> by_hash;
  for (const DirectoryEntry& entry : listing)
    by_hash.emplace(SplitMix(*machine.folder_order ^ hash_of_text(entry.name)).next(), entry);
  listing.clear();
  for (auto& [hash, entry] : by_hash) listing.push_back(std::move(entry));
}

std::vector<DirectoryEntry> list_directory(Call& call, int number) {
  std::map<std::string, DirectoryEntry> entries;
  const auto add_all = [&](const Place& place) {
    Place entry = place;
    const bool is_own = place.area == Place::Area::own;
    const HiddenPaths* hidden = is_own ? nullptr : call.machine.isolation.hidden.get();
    const auto folder = hidden != nullptr ? hidden->parent(place.real) : HiddenPaths::Parent{};
    const bool lists_processes = link_target(place.real) == "/proc";
    for (const std::string& name : names_in(place.real)) {
      if (is_within(place.path, "/proc") && name == std::to_string(descriptor_limit())) continue;
      if (is_own && (is_reserved(place.inner + "/" + name) || is_unnamed("/" + name))) continue;
      if (!is_own && is_withheld(call.machine, place.path + "/" + name)) continue;
      // Scratch folders and the host's processes come and go.
      if (place.area == Place::Area::borrowed && name.starts_with("ordain-")) continue;
      if (lists_processes && name != "self") continue;
      if (lstat((place.real + "/" + name).c_str(), &entry.status) != 0) continue;
      if (hidden != nullptr && hidden->hides(folder, name, entry.status)) continue;
      entry.path.assign(place.path).append(place.path == "/" ? "" : "/").append(name);
      const struct stat status = visible_status(call.machine, entry);
      entries.try_emplace(name,
                          DirectoryEntry{name, status.st_ino, uint8_t(IFTODT(status.st_mode))});
    }
  };
  const Place directory = current_place(call, place_of_descriptor(call, number));
  if (directory.area == Place::Area::own) call.machine.has_listed_own_directory = true;
  if (!directory.real.empty() && directory.area != Place::Area::project) add_all(directory);
  std::vector<std::string> names;
  if (is_in_project_view(call.machine, directory.path))
    names = names_in(path_on_host(call.machine.mounts, directory.path));
  std::istringstream simulated(directory.text.value_or(""));
  for (std::string name; std::getline(simulated, name);) names.push_back(name);
  for (const std::string& name : names) {
    const Place entry = locate(call, directory.path + "/" + name);
    const struct stat status = visible_status(call.machine, entry);
    if (entry.exists) entries[name] = {name, status.st_ino, uint8_t(IFTODT(status.st_mode))};
  }
  if (const auto overlay = call.process.overlays.find(number);
      overlay != call.process.overlays.end() && directory.area == Place::Area::own) {
    add_all({.area = Place::Area::borrowed,
             .path = overlay->second,
             .real = path_on_host(call.machine.mounts, overlay->second)});
  }
  std::vector<DirectoryEntry> listing;
  listing.reserve(entries.size() + 2);
  for (auto& [name, entry] : entries) listing.push_back(std::move(entry));
  order_by_hash(call.machine, directory, listing);
  listing.insert(listing.begin(), {{".", visible_status(call.machine, directory).st_ino, DT_DIR},
                                   {"..", 1, DT_DIR}});
  return listing;
}

}  // namespace

Outcome answer_stat(Call& call, const Place& place, uint64_t address) {
  if (const int error = place.error_if_missing()) return call.answer(-error);
  struct stat status = visible_status(call.machine, place);
  if (call.process.compares_dates && place.is_on_host())
    status.st_mtim = date_for_make(place.status.st_mtim);
  note_query(call, place.inner);
  if (const Folder::Inode* own = call.machine.folder.find(place.status);
      own != nullptr && place.area == Place::Area::own) {
    status.st_uid = own->user.value_or(call.process.user);
    status.st_gid = own->group.value_or(
        call.machine.has(quirk::files_of_root_group) ? 0 : call.process.user_group);
  } else if (call.machine.is_lone_command && !call.machine.has(quirk::sorted_folders) &&
             is_in_project_view(call.machine, place.path)) {
    status.st_uid = call.process.user;  // Git refuses another user's repository
    status.st_gid = call.process.user_group;
  }
  // A server never ends, so its last lines would stay in C's buffer. isatty() remains false.
  if (S_ISFIFO(status.st_mode) && call.machine.network && !call.machine.has(quirk::raw_logs) &&
      call.machine.streams.standard_output(call.process.guest).identity() ==
          std::pair(place.status.st_dev, place.status.st_ino))
    make_line_buffered(status);
  if (call.number != SYS_statx) return call.answer_with(address, status);
  struct statx extended {};
  extended.stx_mask = STATX_BASIC_STATS;
  extended.stx_blksize = status.st_blksize;
  extended.stx_nlink = status.st_nlink;
  extended.stx_uid = status.st_uid;
  extended.stx_gid = status.st_gid;
  extended.stx_mode = status.st_mode;
  extended.stx_ino = status.st_ino;
  extended.stx_size = status.st_size;
  extended.stx_blocks = status.st_blocks;
  extended.stx_mtime.tv_sec = status.st_mtim.tv_sec;
  extended.stx_mtime.tv_nsec = status.st_mtim.tv_nsec;
  extended.stx_atime.tv_sec = status.st_atim.tv_sec;
  extended.stx_atime.tv_nsec = status.st_atim.tv_nsec;
  extended.stx_ctime = extended.stx_btime = extended.stx_mtime;
  extended.stx_rdev_major = major(status.st_rdev);
  extended.stx_rdev_minor = minor(status.st_rdev);
  extended.stx_dev_major = major(status.st_dev);
  extended.stx_dev_minor = minor(status.st_dev);
  return call.answer_with(address, extended);
}

Outcome answer_statfs(Call& call, const Place& place) {
  if (const int error = place.error_if_missing()) return call.answer(-error);
  struct statfs system {};
  system.f_type = is_within(place.inner, kInnerShm) ? TMPFS_MAGIC : EXT4_SUPER_MAGIC;
  system.f_bsize = system.f_frsize = kBlockSize;
  system.f_blocks = system.f_bfree = system.f_bavail = system.f_files = system.f_ffree = 1 << 24;
  if (!call.machine.has(quirk::coarse_file_metadata)) system.f_blocks += 1 << 18;  // in use
  if (const auto free = measure_free_space(call.machine); free && system.f_type != TMPFS_MAGIC) {
    system.f_blocks = call.machine.disk.size.value_or(0) / kBlockSize + 1;
    system.f_bfree = system.f_bavail = *free / kBlockSize;
    note_shown_space(call.machine, *free);
  }
  system.f_namelen = NAME_MAX;
  system.f_flags = 0x20;  // ST_VALID; without it, glibc reads /proc/mounts
  return call.answer_with(call.arguments[1], system);
}

Outcome answer_access(Call& call, const Place& place, int mode) {
  if (const int error = place.error_if_missing()) return call.answer(-error);
  if (place.path == kAssertionFolder && !call.machine.has(quirk::harmless_probes_refused))
    return call.answer(0);
  if ((mode & W_OK) != 0 && place.area == Place::Area::outside) return call.answer(-EROFS);
  if (mode_refuses(call, place, mode)) return call.answer(-EACCES);
  if (place.area == Place::Area::project) mode &= ~W_OK;
  if (place.text) return call.answer((mode & X_OK & ~place.status.st_mode) != 0 ? -EACCES : 0);
  return call.answer(S_ISLNK(place.status.st_mode) ? 0
                                                   : or_errno(access(place.real.c_str(), mode)));
}

// The buffer and its size follow the path's argument.
Outcome answer_readlink(Call& call, int directory, size_t path) {
  const Place place = resolve(call, directory, call.arguments[path], Links::keep_last);
  if (const int error = place.error_if_missing()) return call.answer(-error);
  if (!S_ISLNK(place.status.st_mode) || call.integer(path + 2) <= 0) return call.answer(-EINVAL);
  const std::string target = read_link(call, place).substr(0, call.integer(path + 2));
  const bool stored = call.tracee.write(call.arguments[path + 1], target);
  return call.answer(stored ? static_cast<long>(target.size()) : -EFAULT);
}

Outcome change_directory(Call& call, const Place& place) {
  if (const int error = place.error_if_missing()) return call.answer(-error);
  if (!S_ISDIR(place.status.st_mode)) return call.answer(-ENOTDIR);
  if (mode_refuses(call, place, X_OK)) return call.answer(-EACCES);
  call.process.directory = place.path;
  return call.answer(0);
}

Outcome answer_getcwd(Call& call) {
  if (call.process.directory.ends_with(kDeleted) && !locate(call, call.process.directory).exists)
    return call.answer(-ENOENT);
  const std::string path = call.process.directory + '\0';
  if (path.size() > call.arguments[1]) return call.answer(-ERANGE);
  const bool stored = call.tracee.write(call.arguments[0], path);
  return call.answer(stored ? static_cast<long>(path.size()) : -EFAULT);
}

// The real offset counts the entries that have been read, so that rewinddir() and seekdir() work.
Outcome read_directory(Call& call) {
  constexpr off_t kEnd = INT32_MAX - 1;
  const int number = call.integer(0);
  const Descriptor file = call.process.file(number);
  struct stat status {};
  if (fstat(file.get(), &status) != 0) return call.pass();
  if (!S_ISDIR(status.st_mode) && !simulated_directory(link_target(file.link())))
    return call.pass();
  std::vector<DirectoryEntry>& listing = call.process.listings[number];
  off_t next = lseek(file.get(), 0, SEEK_CUR);
  if (next < 0) return call.answer(-EBADF);  // it has O_PATH
  if (next == 0 || (listing.empty() && next != kEnd)) listing = list_directory(call, number);
  std::string records;
  for (; next < std::ssize(listing); ++next) {
    const DirectoryEntry& entry = listing[next];
    dirent64 record{entry.inode, next + 1, 0, entry.type, {}};
    record.d_reclen = (offsetof(dirent64, d_name) + entry.name.size() + 8) / 8 * 8;
    if (records.size() + record.d_reclen > static_cast<uint32_t>(call.arguments[2])) break;
    const size_t start = records.size();
    records.append(reinterpret_cast<const char*>(&record), offsetof(dirent64, d_name));
    records.append(entry.name).resize(start + record.d_reclen);
  }
  if (records.empty() && next < std::ssize(listing)) return call.answer(-EINVAL);
  if (next >= std::ssize(listing)) call.process.listings.erase(number);
  lseek(file.get(), call.process.listings.contains(number) ? next : kEnd, SEEK_SET);
  const bool stored = call.tracee.write(call.arguments[1], records);
  return call.answer(stored ? static_cast<long>(records.size()) : -EFAULT);
}

}  // namespace ordain::runner
