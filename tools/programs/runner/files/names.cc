// Calls that open files or change names and attributes. Only the node's folder can be changed.
#include <fcntl.h>
#include <linux/seccomp.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdio>

#include "sim/base/quirks/projects.h"
#include "sim/base/quirks/runner.h"
#include "sim/base/strings.h"
#include "sim/core/node_error.h"
#include "tools/programs/runner/files/assertion_file.h"
#include "tools/programs/runner/files/direct_io.h"
#include "tools/programs/runner/files/disk_errors.h"
#include "tools/programs/runner/files/durability.h"
#include "tools/programs/runner/files/host_files.h"
#include "tools/programs/runner/files/modes.h"
#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/files/process_files.h"
#include "tools/programs/runner/files/unnamed_files.h"
#include "tools/programs/runner/filter.h"
#include "tools/programs/runner/handlers.h"

namespace ordain::runner {
namespace {

constexpr mode_t kOwnerMayEdit = S_IRUSR | S_IWUSR;  // see modes.h

Outcome refuse_change(Call& call, const Place& place) {
  const bool is_cache = place.path.find("/__pycache__") != place.path.npos ||
                        place.path.starts_with("/tmp/hsperfdata_");
  if (is_cache) return call.answer(-EROFS);  // Python and the JVM do without them
  const bool is_of_cargo = is_listed(place.path.substr(place.path.rfind('/') + 1),
                                     {".package-cache", ".package-cache-mutate", ".global-cache"});
  if (is_of_cargo && !call.machine.has(quirk::only_path_inherited))
    return call.answer(-EROFS);  // Cargo needs no locks in a read-only home
  if (place.path == "/dev/tty") return call.answer(-ENXIO);
  // The digests of older engines cover their texts.
  std::string others = ", /tmp, /var, /run, /data and /dev/shm";
  if (call.machine.has(quirk::read_only_data_folders)) others = ", /tmp and /dev/shm";
  if (call.machine.has(quirk::tmp_is_home)) others.clear();
  return call.refuse(EROFS, place.path, "a node can change only its own folder" + others);
}

// These two return nothing if the change may go ahead, and otherwise settle the call.
std::optional<Outcome> check_change(Call& call, Place& place) {
  if (const int error = place.error_if_missing()) return call.answer(-error);
  if (place.area == Place::Area::device && place.status.st_nlink == 0)
    return call.answer(-ENOENT);  // a removed file, through /proc/self/fd
  adopt(call, place);
  if (place.area != Place::Area::own) return refuse_change(call, place);
  return std::nullopt;
}

// Also makes `place` the name in the folder, where it may shadow a borrowed file.
std::optional<Outcome> check_creation(Call& call, Place& place) {
  if (place.error != 0 && place.area != Place::Area::hidden) return call.answer(-place.error);
  if (!place.exists && folder_refuses(call, place)) return call.answer(-EACCES);
  adopt(call, place);
  if (place.area == Place::Area::borrowed) place.exists = false;
  if (place.area != Place::Area::own && place.area != Place::Area::borrowed) {
    return refuse_change(call, place);
  }
  Folder& folder = call.machine.folder;
  place.area = Place::Area::own;
  place.real = folder.real_path(place.inner);
  if (is_within(path_on_host(call.machine.mounts, place.path), "/tmp"))
    folder.make_parents(place.inner, call.machine.clock.wall());
  return std::nullopt;
}

// A server would lose these details at each restart, because its disk does not store them.
bool has_exact_file_status(const Machine& machine) { return machine.is_lone_command; }

bool has_exact_modes(const Machine& machine) {
  return has_exact_file_status(machine) || !machine.has(quirk::sorted_folders);
}

Outcome answer_created(Call& call, const Place& place, long result,
                       std::optional<mode_t> mode = {}) {
  if (result >= 0) {
    Folder::Inode& inode = call.machine.folder.note_created(place.real, call.machine.clock.wall());
    if (mode && has_exact_modes(call.machine)) inode.mode = *mode & ALLPERMS & ~call.process.umask;
    call.machine.note_growth({.entries = 1});
  }
  return call.answer(result);
}

void note_parent_modified(Call& call, const Place& place) {
  call.machine.folder.note_modified(place.real.substr(0, place.real.rfind('/')),
                                    call.machine.clock.wall());
}

// A borrowed file that the name has shadowed must not appear again.
void note_name_removed(Call& call, const Place& place) {
  note_parent_modified(call, place);
  HostTmp& host = call.machine.host_tmp;
  const std::string path = path_on_host(call.machine.mounts, place.path);
  if (is_within(path, "/tmp") && host.shows(path)) host.hide(path);
}

bool shadows_directory(const Machine& machine, const std::string& path) {
  if (is_in_project_view(machine, path)) return false;
  if (machine.borrowed_directories.contains(path) || mount_of(machine.mounts, path) != nullptr)
    return true;
  return !machine.has(quirk::tmp_is_home) && path.starts_with("/tmp/") &&
         machine.host_tmp.shows(path);
}

bool shows_entry_of(Call& call, const Place& directory, const std::string& real) {
  const std::vector<std::string> names = names_in(real);
  return std::any_of(names.begin(), names.end(), [&](const std::string& name) {
    return locate(call, directory.path + "/" + name).exists;
  });
}

// Hides the host's file from this node.
Outcome remove_borrowed_name(Call& call, const Place& place, int flags) {
  const bool is_directory = S_ISDIR(place.status.st_mode);
  if (is_directory != (flags == AT_REMOVEDIR))
    return call.answer(is_directory ? -EISDIR : -ENOTDIR);
  if (is_directory && shows_entry_of(call, place, place.real)) return call.answer(-ENOTEMPTY);
  call.machine.host_tmp.hide(place.real);
  return call.answer(0);
}

// pthread_setname_np() names another thread of the process through this file.
std::optional<std::string> real_thread_name_file(const Call& call, const Place& place) {
  const std::optional<ProcessPath> in = split_process_path(call.machine, place.path);
  if (!in || !place.exists || in->process != &call.process || in->rest != "/comm") return {};
  const pid_t thread = call.machine.threads.at(in->thread).tracee.id();
  return proc_entry(call.process.real, "task/" + std::to_string(thread) + "/comm");
}

bool is_mount_point(const Place& place) { return place.inner.empty() || is_reserved(place.inner); }

long open_in_program(Call& call, const Place& place, uint64_t flags, uint64_t mode) {
  const uint64_t real_flags = flags & ~uint64_t{O_DIRECT};
  const long result = call.tracee.call(
      SYS_openat,
      {kWorkingDirectory, call.tracee.stage(place.real), real_flags, mode | kOwnerMayEdit});
  if (result >= 0 && flags != real_flags && place.area == Place::Area::own)
    set_direct(call, static_cast<int>(result), true);
  return result;
}

// Gives the node its own copy of a borrowed file that it is about to change.
void copy_borrowed_file(Call& call, Place& place, int flags) {
  Machine& machine = call.machine;
  if (place.area != Place::Area::borrowed || machine.has(quirk::tmp_is_home) || place.error != 0)
    return;
  if (!S_ISREG(place.status.st_mode) || (flags & (O_TRUNC | O_EXCL)) != 0) return;
  note_opened(machine, place);
  const std::string contents = contents_of(place.real, machine.limits.disk_bytes_per_step + 1);
  machine.folder.make_parents(place.inner, machine.clock.wall());
  machine.folder.add_initial_file(place.inner, contents, machine.clock.wall());
  machine.note_growth({contents.size(), 1});
  place = locate(call, place.path);
}

Outcome open_to_change(Call& call, Place place, int flags, mode_t mode) {
  const bool creates = (flags & O_CREAT) != 0;
  if (creates && place.has_final_slash && (place.error == 0 || place.exists))
    return call.answer(-EISDIR);
  if (const auto real = real_thread_name_file(call, place)) {
    return call.answer(open_in_program(call, {.real = *real}, flags, mode));
  }
  copy_borrowed_file(call, place, flags);
  if (const auto settled = creates ? check_creation(call, place) : check_change(call, place)) {
    return *settled;
  }
  trace_writes(call);
  const long result = open_in_program(call, place, flags | O_NOFOLLOW, mode);
  if (!place.exists) {
    const Outcome outcome = answer_created(call, place, result, mode);
    if (result >= 0 && (flags & O_DIRECT) != 0) note_direct_use(call.machine, place.real);
    return outcome;
  }
  if (result >= 0 && (flags & O_TRUNC) != 0) {
    call.machine.folder.note_modified(place.real, call.machine.clock.wall());
    if ((flags & O_PATH) == 0) call.machine.folder.note_resized(place.status, 0);
  }
  return call.answer(result);
}

long remove_own_name(Folder& folder, const std::string& inner, int flags = 0) {
  const long result = or_errno(unlinkat(AT_FDCWD, folder.real_path(inner).c_str(), flags));
  if (result == 0) folder.report({.kind = FileChangeKind::remove, .path = inner.substr(1)});
  return result;
}

void remove_closed_unnamed_files(Machine& machine, const Place& directory) {
  std::set<std::string> in_use;
  for (const auto& [id, process] : machine.processes) {
    if (process.status) continue;
    for (const int number : open_descriptors(process))
      in_use.insert(link_target(proc_entry(process.real, "fd/" + std::to_string(number))));
  }
  for (const std::string& name : names_in(directory.real)) {
    if (is_unnamed("/" + name) && !in_use.contains(directory.real + "/" + name))
      remove_own_name(machine.folder, directory.inner + "/" + name);
  }
}

Outcome create_unnamed_file(Call& call, const std::string& directory, int flags, mode_t mode) {
  remove_closed_unnamed_files(call.machine, locate(call, directory));
  Place place{.exists = true};
  for (int number = 1; place.exists; ++number)
    place = locate(call, directory + kUnnamedPrefix + std::to_string(number));
  const Outcome outcome = open_to_change(call, place, flags | O_CREAT, mode);
  if ((flags & O_EXCL) != 0) remove_own_name(call.machine.folder, place.inner);  // never linked
  return outcome;
}

Outcome open_temporary_file(Call& call, Place directory, int flags, mode_t mode) {
  if ((flags & O_ACCMODE) == O_RDONLY || (flags & O_CREAT) != 0) return call.answer(-EINVAL);
  if (directory.area != Place::Area::borrowed || !directory.exists) {
    if (const auto settled = check_change(call, directory)) return *settled;
  }
  if (!S_ISDIR(directory.status.st_mode)) return call.answer(-ENOTDIR);
  return create_unnamed_file(call, is_within(directory.inner, kInnerShm) ? "/dev/shm" : "/tmp",
                             flags & ~O_TMPFILE, mode);
}

void note_linked(Machine& machine, const Place& from, const Place& to) {
  Folder& folder = machine.folder;
  folder.report({.kind = FileChangeKind::link,
                 .inode = folder.number_of(from.status),
                 .path = to.inner.substr(1)});
  machine.note_growth({.entries = 1});
}

void note_renamed(Call& call, const Place& from, const Place& to, unsigned flags) {
  Folder& folder = call.machine.folder;
  const uint64_t inode = folder.number_of(from.status);
  note_name_removed(call, from);
  move_working_directories(call.machine, from.path, to.path, (flags & RENAME_EXCHANGE) != 0);
  if (to.exists) report_stores(call.machine, inode);  // they reach the disk before the rename
  folder.report(
      {.kind = (flags & RENAME_EXCHANGE) != 0 ? FileChangeKind::exchange : FileChangeKind::rename,
       .inode = inode,
       .path = from.inner.substr(1),
       .data = to.inner.substr(1)});
}

// Returns 0 or a negated errno.
long set_exact_times(const Call& call, Folder::Inode& inode, uint64_t address) {
  constexpr int64_t kMostSeconds = 9'000'000'000;  // 63 bits of nanoseconds
  std::array<timespec, 2> times{{{0, UTIME_NOW}, {0, UTIME_NOW}}};
  if (address != 0 && !call.tracee.read(address, times.data(), sizeof times)) return -EFAULT;
  const int64_t modified = inode.modification_time();
  std::array<int64_t, 2> values{inode.accessed.value_or(modified), modified};
  for (size_t i = 0; i < times.size(); ++i) {
    const auto [seconds, fraction] = times[i];
    if (fraction == UTIME_OMIT) continue;
    if (fraction != UTIME_NOW && (fraction < 0 || fraction >= kSecond)) return -EINVAL;
    values[i] =
        fraction == UTIME_NOW
            ? call.machine.clock.wall()
            : std::clamp<int64_t>(seconds, -kMostSeconds, kMostSeconds) * kSecond + fraction;
  }
  inode.accessed = values[0];
  if (times[1].tv_nsec == UTIME_OMIT) return 0;
  inode.is_dated = true;
  call.machine.folder.note_modified(inode, values[1]);
  return 0;
}

}  // namespace

void add_filter(Call& call, const std::vector<sock_filter>& code) {
  const uint64_t code_at = vdso::kScratch + sizeof(sock_fprog);
  call.tracee.put(vdso::kScratch, std::array<uint64_t, 2>{code.size(), code_at});
  call.tracee.write(code_at,
                    {reinterpret_cast<const char*>(code.data()), code.size() * sizeof code[0]});
  constexpr uint64_t kFlags = SECCOMP_FILTER_FLAG_TSYNC | SECCOMP_FILTER_FLAG_SPEC_ALLOW;
  if (call.tracee.call(SYS_seccomp, {SECCOMP_SET_MODE_FILTER, kFlags, vdso::kScratch}) != 0) {
    throw RunAborted("the runner cannot extend its seccomp filter");
  }
}

void trace_writes(Call& call) {
  if (!call.process.traces_writes) add_filter(call, write_filter());
  call.process.traces_writes = true;
}

Outcome open_file(Call& call, int directory, uint64_t path, int flags, mode_t mode) {
  if (call.waited && (call.waited->fifo_reader >= 0 || !call.waited->woken))
    return finish_fifo_open(call);
  const bool is_temporary = (flags & O_TMPFILE) == O_TMPFILE;
  if (is_temporary && call.machine.has(quirk::no_unnamed_files))
    return call.refuse_quietly(EOPNOTSUPP, "O_TMPFILE");
  const bool is_exclusive = (flags & O_CREAT) != 0 && (flags & O_EXCL) != 0;
  const bool keeps_link = is_exclusive || (flags & O_NOFOLLOW) != 0;
  const Place place = resolve(call, directory, path, keeps_link ? Links::keep_last : Links::follow);
  if (is_temporary) return open_temporary_file(call, place, flags, mode);
  if (refuses_open(call, place, flags)) return call.answer(-EACCES);
  if (call.machine.is_lone_command && place.path == "/dev/ptmx")
    call.machine.refuse("opening /dev/ptmx", "there are no pseudo-terminals");
  if (place.area == Place::Area::own && place.error_if_missing() == 0 && (flags & O_PATH) == 0 &&
      S_ISFIFO(place.status.st_mode)) {
    return open_fifo(call, place, flags);
  }
  if (place.area == Place::Area::own && place.exists) note_cache_use(call, place.status, flags);
  if (place.area == Place::Area::own && place.exists && (flags & O_DIRECT) != 0)
    note_direct_use(call.machine, place.real);
  if (place.path == kAssertionFile && place.error_if_missing() == 0) {
    trace_writes(call);
    return call.answer(open_in_program(call, place, assertion_file_flags(flags), mode));
  }
  const bool changes = (flags & (O_ACCMODE | O_CREAT | O_TRUNC)) != O_RDONLY;
  if (changes && place.area != Place::Area::device) return open_to_change(call, place, flags, mode);
  if (const int error = place.error_if_missing()) return call.answer(-error);
  const mode_t type = place.status.st_mode;
  const bool is_hosts = place.area != Place::Area::device && place.area != Place::Area::own;
  if (is_hosts && !S_ISREG(type) && !S_ISDIR(type) && !S_ISLNK(type)) {
    return call.refuse(EACCES, place.path, "a node cannot use the host's pipes and devices");
  }
  if (place.text) return open_host_file(call, place, flags);
  note_opened(call.machine, place);
  if (place.is_direct) return call.pass();
  const long result = open_in_program(call, place, flags, mode);
  // An interpreter lists the directory of its script to find the modules beside it.
  call.process.overlays.erase(result);
  if (place.area == Place::Area::own && shadows_directory(call.machine, place.path)) {
    call.process.overlays[result] = place.path;
  }
  return call.answer(result);
}

// Seals and huge pages are missing. .NET does without its file, through which all its compiled code
// would count as writes to the node's files.
Outcome create_memory_file(Call& call) {
  if (call.machine.has(quirk::no_unnamed_files) || (call.integer(1) & ~MFD_CLOEXEC) != 0 ||
      call.tracee.read_path(call.arguments[0]) == "doublemapper") {
    return call.refuse_quietly(ENOSYS);
  }
  return create_unnamed_file(call, "/dev/shm", O_RDWR | (call.integer(1) != 0 ? O_CLOEXEC : 0),
                             ACCESSPERMS);
}

Outcome make_directory(Call& call, Place place, mode_t mode) {
  if (place.exists && place.area != Place::Area::borrowed) return call.answer(-EEXIST);
  if (const auto settled = check_creation(call, place)) return *settled;
  if (!admit_directory(call.machine, place.real)) return answer_disk_error(call, ENOSPC);
  mode &= ACCESSPERMS | S_ISVTX;
  if (call.machine.uses_inotify) {  // a watcher would see the chmod() below
    const Tracee::Arguments arguments{kWorkingDirectory, call.tracee.stage(place.real),
                                      (mode & ACCESSPERMS) | S_IRWXU};
    return answer_created(call, place, call.tracee.call(SYS_mkdirat, arguments), mode);
  }
  const long result = or_errno(mkdir(place.real.c_str(), S_IRWXU));
  if (result == 0) chmod(place.real.c_str(), (mode & ACCESSPERMS & ~call.process.umask) | S_IRWXU);
  return answer_created(call, place, result, mode);
}

Outcome make_special_file(Call& call, Place place, mode_t mode) {
  if (S_ISCHR(mode) || S_ISBLK(mode)) return call.refuse(EPERM, "", "a node cannot create devices");
  if (place.has_final_slash && !place.exists) return call.answer(-place.error_if_missing());
  if (const auto settled = check_creation(call, place)) return *settled;
  const Tracee::Arguments arguments{kWorkingDirectory, call.tracee.stage(place.real),
                                    (mode & (S_IFMT | ACCESSPERMS)) | kOwnerMayEdit};
  return answer_created(call, place, call.tracee.call(SYS_mknodat, arguments), mode);
}

Outcome make_symlink(Call& call, Place place) {
  const std::optional<std::string> target = call.tracee.read_path(call.arguments[0]);
  if (!target) return call.answer(-EFAULT);
  if (place.has_final_slash && !place.exists) return call.answer(-place.error_if_missing());
  if (const auto settled = check_creation(call, place)) return *settled;
  return answer_created(call, place, or_errno(symlink(target->c_str(), place.real.c_str())));
}

Outcome remove_name(Call& call, Place place, int flags) {
  if (flags == AT_REMOVEDIR && place.error_as_name != 0) return call.answer(-place.error_as_name);
  if (place.exists && folder_refuses(call, place)) return call.answer(-EACCES);
  // An attempt to remove /var/lib must not copy it.
  if (flags == AT_REMOVEDIR && is_in_data_folder(call.machine, place.path) &&
      S_ISDIR(place.status.st_mode) && shows_entry_of(call, place, place.path)) {
    return call.answer(-ENOTEMPTY);
  }
  if (flags == AT_REMOVEDIR) adopt_tree(call, place);
  if (place.area == Place::Area::borrowed && place.error_if_missing() == 0 &&
      !call.machine.has(quirk::tmp_is_home)) {
    return remove_borrowed_name(call, place, flags);
  }
  if (const auto settled = check_change(call, place)) return *settled;
  if (is_mount_point(place)) return call.answer(-EBUSY);
  const long result = remove_own_name(call.machine.folder, place.inner, flags);
  if (result != 0) return call.answer(result);
  note_name_removed(call, place);
  move_working_directories(call.machine, place.path, place.path + std::string(kDeleted));
  return call.answer(0);
}

Outcome rename_or_link(Call& call, Place from, Place to, unsigned flags) {
  const bool is_first_name = is_unnamed(from.inner);
  const bool links = !is_first_name && (call.number == SYS_link || call.number == SYS_linkat);
  if (is_first_name) flags = RENAME_NOREPLACE;
  // For a rename, the kernel looks up both directories before the file.
  if (!links && from.error == 0 && (to.error == ENOTDIR || to.error == ELOOP)) {
    return call.answer(-to.error);
  }
  const bool renames = !links && !is_first_name && from.exists;
  if (const int error = from.error_as_name != 0 ? from.error_as_name : to.error_as_name;
      renames && error != 0)
    return call.answer(error == ENOTDIR ? -ENOTDIR : -EBUSY);
  if (renames && (folder_refuses(call, from) || folder_refuses(call, to)))
    return call.answer(-EACCES);
  if (const auto settled = check_change(call, from)) return *settled;
  if (const auto settled = check_creation(call, to)) return *settled;
  if (is_mount_point(from) || is_mount_point(to)) return call.answer(-EBUSY);
  adopt_tree(call, from);
  adopt_tree(call, to);
  if (is_within(from.inner, kInnerShm) != is_within(to.inner, kInnerShm))
    return call.answer(-EXDEV);
  if (to.has_final_slash && !to.exists && !S_ISDIR(from.status.st_mode))
    return call.answer(links ? -ENOENT : -ENOTDIR);
  if ((flags & RENAME_WHITEOUT) != 0) return call.answer(-EINVAL);
  const char *source = from.real.c_str(), *target = to.real.c_str();
  const long result =
      or_errno(links ? link(source, target) : renameat2(AT_FDCWD, source, AT_FDCWD, target, flags));
  if (result != 0) return call.answer(result);
  note_parent_modified(call, to);
  links ? note_linked(call.machine, from, to) : note_renamed(call, from, to, flags);
  return call.answer(0);
}

Outcome change_mode(Call& call, Place place, mode_t mode) {
  const bool is_stream = place.area == Place::Area::device &&
                         (!S_ISCHR(place.status.st_mode) || place.path == kAssertionFile);
  if (is_stream) return call.answer(0);
  if (const auto settled = check_change(call, place)) return *settled;
  const mode_t real =
      (mode & ACCESSPERMS) | (S_ISDIR(place.status.st_mode) ? S_IRWXU : kOwnerMayEdit);
  if (chmod(place.real.c_str(), real) != 0) return call.answer(-errno);
  Folder& folder = call.machine.folder;
  if (Folder::Inode* inode = folder.find(place.status);
      inode != nullptr && has_exact_modes(call.machine))
    inode->mode = mode & ALLPERMS;
  folder.report({FileChangeKind::chmod, (place.status.st_mode & S_IFMT) | real,
                 folder.number_of(place.status)});
  return call.answer(0);
}

// Only stat() shows the new owner, and only until the next restart.
Outcome change_owner(Call& call, Place place) {
  if (const auto settled = check_change(call, place)) return *settled;
  Folder::Inode* inode = call.machine.folder.find(place.status);
  if (inode == nullptr || call.machine.has(quirk::coarse_file_metadata) || is_mount_point(place))
    return call.answer(0);
  const size_t user = call.number == SYS_fchownat ? 2 : 1;
  if (call.integer(user) != -1) inode->user = call.integer(user);
  if (call.integer(user + 1) != -1) inode->group = call.integer(user + 1);
  return call.answer(0);
}

// Only utimensat() can set a time other than the present.
Outcome change_times(Call& call, Place place, uint64_t times) {
  if (place.path == kAssertionFile && !call.machine.has(quirk::harmless_probes_refused))
    return call.answer(0);
  if (const auto settled = check_change(call, place)) return *settled;
  if (call.machine.uses_inotify && !S_ISLNK(place.status.st_mode))
    utimensat(AT_FDCWD, place.real.c_str(), nullptr, 0);
  Folder::Inode* inode = is_mount_point(place) ? nullptr : call.machine.folder.find(place.status);
  if (inode != nullptr && has_exact_file_status(call.machine))
    return call.answer(set_exact_times(call, *inode, times));
  if (inode != nullptr && !call.machine.has(quirk::coarse_file_metadata) &&
      call.tracee.get<timespec>(times).tv_nsec != UTIME_OMIT) {
    const int64_t time = call.duration_at(times);
    inode->accessed = time < 0 ? std::nullopt : std::optional(time);
  }
  const uint64_t modified = times + sizeof(timespec);
  if (times != 0 && call.tracee.get<timespec>(modified).tv_nsec == UTIME_OMIT)
    return call.answer(0);
  const int64_t time = times == 0 ? -1 : call.duration_at(modified);
  call.machine.folder.note_modified(place.real, time < 0 ? call.machine.clock.wall() : time);
  return call.answer(0);
}

Outcome truncate_file(Call& call, Place place) {
  if (refuses_open(call, place, O_WRONLY)) return call.answer(-EACCES);
  if (const auto settled = check_change(call, place)) return *settled;
  const long result =
      call.tracee.call(SYS_truncate, {call.tracee.stage(place.real), call.arguments[1]});
  if (result == 0) {
    Folder& folder = call.machine.folder;
    folder.note_modified(place.real, call.machine.clock.wall());
    folder.note_resized(place.status, call.arguments[1]);
  }
  return call.answer(result);
}

}  // namespace ordain::runner
