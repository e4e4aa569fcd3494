#include "tools/programs/runner/files/paths.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <mutex>
#include <sstream>

#include "sim/base/quirks/runner.h"
#include "sim/base/strings.h"
#include "sim/core/volatile_paths.h"
#include "tools/programs/runner/files/assertion_file.h"
#include "tools/programs/runner/files/hidden_paths.h"
#include "tools/programs/runner/files/host_files.h"
#include "tools/programs/runner/files/modes.h"
#include "tools/programs/runner/files/process_files.h"
#include "tools/programs/runner/time/query_loops.h"

namespace ordain::runner {
namespace {

using Area = Place::Area;
constexpr std::string_view kTmp = "/tmp", kShm = "/dev/shm", kSelf = "/proc/self";

std::set<std::string>& opened_files() {
  static auto* files = new std::set<std::string>;  // outlives static Programs
  return *files;
}

bool look_up(Place& place, std::string real) {
  place.exists = lstat(real.c_str(), &place.status) == 0;
  if (!place.exists && errno != ENOENT && errno != ENOTDIR) place.error = errno;
  place.real = std::move(real);
  return place.exists;
}

bool look_up_on_host(const Machine& machine, Place& place, const std::string& real) {
  const HiddenPaths* hidden = machine.isolation.hidden.get();
  if (!look_up(place, real) || hidden == nullptr || real == "/") return place.exists;
  const size_t slash = real.rfind('/');
  const HiddenPaths::Parent folder = hidden->parent(real.substr(0, slash));
  if (hidden->hides(folder, real.substr(slash + 1), place.status)) {
    place.exists = false;
    place.status = {};
  }
  return place.exists;
}

Area area_of(std::string_view path) {
  if (is_listed(path, {"/dev/null", "/dev/zero", "/dev/full", "/dev/random", "/dev/urandom"})) {
    return Area::device;
  }
  const bool is_shown =
      is_within(path, "/proc/self/fd") ||
      is_listed(path,
                {"/dev", "/dev/fd", "/dev/stdin", "/dev/stdout", "/dev/stderr", "/proc", kSelf,
                 "/proc/self/cwd", "/proc/self/exe", "/proc/self/maps", "/proc/self/cmdline"});
  const bool is_kernel = is_within(path, "/proc") || is_within(path, "/sys");
  return (is_kernel || is_within(path, "/dev")) && !is_shown ? Area::hidden : Area::outside;
}

// Returns nothing for a path that does not lead into the folder.
std::optional<std::string> inner_path_of(const Machine& machine, const std::string& path) {
  if (is_within(path, kHome)) return path.substr(sizeof kHome - 1);
  if (is_within(path, kTmp))
    return (machine.has(quirk::tmp_is_home) ? "" : kInnerTmp) + path.substr(kTmp.size());
  if (is_within(path, kShm)) return kInnerShm + path.substr(kShm.size());
  if (is_in_data_folder(machine, path)) return kInnerPrefix + path.substr(1);
  return std::nullopt;
}

Place locate_own(Machine& machine, const std::string& path, const std::string& inner) {
  // The JVM would map a file there, and a process with shared memory cannot be copied.
  if (path.starts_with("/tmp/hsperfdata_")) return {.area = Area::hidden, .path = path};
  if (is_reserved(inner) && is_within(path, kHome)) return {.path = path};
  Place place{.area = Area::own, .path = path, .inner = inner};
  if (machine.may_become_model()) machine.early_lookups.insert(inner);
  const bool may_exist = machine.folder.exists() || inner.empty() || is_reserved(inner);
  if (may_exist && look_up(place, machine.folder.real_path(inner))) return place;
  if (place.error == 0 && is_in_project_view(machine, path)) {
    Place original{.area = Area::project, .path = path, .inner = inner};
    const bool exists = look_up_on_host(machine, original, path_on_host(machine.mounts, path));
    return exists && shows_project_file(machine, original) ? original : place;
  }
  const int own_error = place.error;
  const bool may_borrow =
      is_within(path, kTmp) && (machine.has(quirk::tmp_is_home) || machine.host_tmp.shows(path));
  if (may_borrow && look_up_on_host(machine, place, place.path)) place.area = Area::borrowed;
  place.error = own_error;  // a closed folder in the real /tmp does not block the name
  return place;
}

Place simulated_place(const std::string& path, const HostFile& file) {
  return {.path = path,
          .exists = true,
          .status = host_file_status(file.text.size(), file.type),
          .text = file.text};
}

// A project in the host's /tmp is borrowed, like any other folder there.
Place borrow_mounted(Machine& machine, Place place) {
  place.inner = kInnerTmp + place.path;
  Place own = locate_own(machine, place.path, place.inner);
  if (own.exists) return own;
  place.area = Area::borrowed;
  if (!place.exists || machine.host_tmp.shows(place.real)) return place;
  machine.host_tmp.show_paths_in(place.real + "/");
  return machine.host_tmp.shows(place.real) ? place : own;  // unless the node has removed it
}

Place locate_mounted(Machine& machine, const std::string& path) {
  const Mounts& mounts = machine.mounts;
  Place place{.path = path};
  const std::string real = path_on_host(mounts, path);
  const bool is_kernel =
      is_listed(real, {"/proc", "/sys", "/dev"}) && mount_of(mounts, path)->seen != path;
  const bool is_cache = path.ends_with("/__pycache__") && is_copied_file(mounts, path);
  if (!is_kernel && !is_cache) look_up(place, real);
  // A run must not depend on whether Python can write its caches.
  const bool is_writable = is_within(real, kTmp) && path.find("/__pycache__") == path.npos;
  return is_writable ? borrow_mounted(machine, std::move(place)) : place;
}

std::string as_seen(const Machine& machine, const std::string& real) {
  if (const auto directory = simulated_directory(real)) return *directory;
  if (is_within(real, "/proc") && real.ends_with("/maps")) return "/proc/self/maps";
  const std::optional<std::string> inner = machine.folder.inner_path(real);
  if (!inner) return path_in_node(machine.mounts, real);
  return own_path_as_seen(machine, *inner);
}

// A line is like "7f00-7f10 r--p 00000000 fe:00 12      /path".
std::string maps_as_seen(const Machine& machine, const Process& process) {
  std::istringstream lines(contents_of(proc_entry(process.real, "maps")));
  std::string out;
  for (std::string line; std::getline(lines, line);) {
    const size_t name = std::min(line.find('/'), line.size());
    if (name == line.size() || machine.has(quirk::sorted_folders)) {
      out += line.substr(0, name) + path_in_node(machine.mounts, line.substr(name)) + '\n';
      continue;
    }
    const std::string path = as_seen(machine, line.substr(name));
    out += line.substr(0, line.rfind(' ', line.find(':'))) + " 00:04 " +
           std::to_string(inode_of_path(path)) + ' ' + path + '\n';
  }
  return out;
}

Place locate_in_process(const Call& call, const std::string& path, const ProcessPath& in) {
  Place place{.path = path};
  if (in.process == nullptr) return place;
  if (const auto file = process_file(call.machine, in)) return simulated_place(path, *file);
  if (in.process->status) return place;
  const bool has_real_maps = call.machine.mounts.empty() && call.machine.has(quirk::sorted_folders);
  if (in.rest == "/maps" && !has_real_maps)
    return simulated_place(path, {maps_as_seen(call.machine, *in.process)});
  if (in.rest == "/exe" || in.rest == "/maps" || in.descriptor() >= 0) {
    look_up(place, proc_entry(in.process->real, in.rest.substr(1)));
    place.socket_inode = socket_inode(call.machine, *in.process, in.descriptor());
  } else {
    place.area = Area::hidden;
  }
  return place;
}

// Pushes the names of a path on a stack, so that the first one is on top.
void push_names(std::string_view path, std::vector<std::string>& stack) {
  while (!path.empty()) {
    const size_t slash = path.rfind('/'), begin = slash == path.npos ? 0 : slash + 1;
    if (begin < path.size()) stack.emplace_back(path.substr(begin));
    path = path.substr(0, slash == path.npos ? 0 : slash);
  }
}

std::string descend(const Call& call, const std::string& directory, const std::string& name) {
  if (name == ".") return directory;
  if (name == "..") {
    const Mount* above = mount_of(call.machine.mounts, directory + "/..");
    if (above != nullptr && above->seen == directory + "/..") return above->real;
    // Above the outermost mounts, the host's own folders continue.
    const std::string from =
        directory.rfind('/') == 0 ? path_on_host(call.machine.mounts, directory) : directory;
    return from.substr(0, from.rfind('/'));
  }
  const bool is_self =
      directory == "/proc" && (name == "thread-self" || name == std::to_string(call.process.id));
  return is_self && call.machine.has(quirk::few_host_files) ? std::string(kSelf)
                                                            : directory + "/" + name;
}

// A link in /proc/self/fd may lead to a pipe, which has no path.
Place open_stream(Place link) {
  link.exists = stat(link.real.c_str(), &link.status) == 0;
  link.area = Area::device;
  return link;
}

bool leads_to_removed_file(Machine& machine, const Place& link) {
  struct stat file {};
  return !machine.has(quirk::sorted_folders) && stat(link.real.c_str(), &file) == 0 &&
         S_ISREG(file.st_mode) && file.st_nlink == 0 && machine.folder.find(file) != nullptr;
}

std::string with_names(std::string path, const std::vector<std::string>& stack) {
  for (auto name = stack.rbegin(); name != stack.rend(); ++name) path += "/" + *name;
  return path;
}

// `path` begins with `base`, the folder of a relative path. Those above it need no permission.
Place walk_path(Call& call, const std::string& path, Links links, bool is_direct,
                const std::string& base) {
  constexpr int kMostLinks = 40;
  std::vector<std::string> names;
  push_names(path, names);
  std::string at;
  for (int followed = 0; !names.empty();) {
    const std::string parent = at;
    at = descend(call, at, names.back());
    names.pop_back();
    const bool is_last = names.empty();
    is_direct &= at != kHome && mount_of(call.machine.mounts, at) == nullptr;
    if (!is_last && (at == kHome || at == kTmp)) continue;  // without creating the folder
    if (!is_last && parent.empty() && is_in_data_folder(call.machine, at)) continue;
    if (!is_last && call.machine.host_directories.contains(at)) continue;
    if (parent == kTmp && at.size() > parent.size())
      call.machine.host_tmp.show_if_code(with_names(at, names));
    Place place = locate(call, at);
    is_direct &= place.area != Area::own && !place.text && !is_within(at, "/proc");
    place.is_direct = is_direct;
    if (place.exists && S_ISLNK(place.status.st_mode) && (!is_last || links == Links::follow)) {
      if (++followed > kMostLinks) return {.error = ELOOP};
      const std::string target = read_link(call, place);
      const bool is_descriptor = is_within(at, "/proc") && !place.text;
      if (is_descriptor && is_last &&
          (!target.starts_with('/') || leads_to_removed_file(call.machine, place)))
        return open_stream(place);
      if (place.area != Area::own && !is_within(at, "/proc"))
        call.machine.host_tmp.show_paths_in(target);
      push_names(target + (target.ends_with('/') ? "." : ""), names);
      at = target.starts_with('/') ? "" : parent;
      continue;
    }
    if (is_last) return place;
    if (!place.exists || !S_ISDIR(place.status.st_mode)) {
      place.error = place.exists ? ENOTDIR : place.error_if_missing();
      place.exists = false;
      return place;
    }
    if (mode_refuses(call, place, X_OK) && (at == base || !is_within(base, at)))
      return {.error = EACCES};
    if (is_direct && place.area == Area::outside) call.machine.host_directories.insert(at);
  }
  return locate(call, at);
}

}  // namespace

std::string own_path_as_seen(const Machine& machine, const std::string& inner) {
  if (is_within(inner, kInnerShm)) return std::string(kShm) + inner.substr(sizeof kInnerShm - 1);
  if (inner.starts_with(kInnerPrefix)) {
    std::string path = '/' + inner.substr(sizeof kInnerPrefix - 1);
    if (is_in_data_folder(machine, path)) return path;
  }
  if (!is_within(inner, kInnerTmp)) return kHome + inner;
  const std::string rest = inner.substr(sizeof kInnerTmp - 1),
                    real = path_on_host(machine.mounts, rest);
  return real != rest && is_within(real, kTmp) ? rest : std::string(kTmp) + rest;
}

Place locate(Call& call, const std::string& path) {
  Machine& machine = call.machine;
  if (const auto inner = inner_path_of(machine, path)) return locate_own(machine, path, *inner);
  if (mount_of(machine.mounts, path) != nullptr) return locate_mounted(machine, path);
  if (path == kAssertionFile && !machine.has(quirk::no_assertion_file))
    return assertion_file_place();
  if (!machine.has(quirk::few_host_files)) {
    if (const auto in = split_process_path(machine, path))
      return locate_in_process(call, path, *in);
    if (const auto file = host_file(call, path)) return simulated_place(path, *file);
  }
  Place place{.area = area_of(path), .path = path.empty() ? "/" : path};
  if (place.area == Area::hidden) return place;
  if (is_within(path, kSelf)) {
    look_up(place, "/proc/" + std::to_string(call.process.real) + path.substr(kSelf.size()));
  } else {
    look_up_on_host(machine, place, place.path);
  }
  return place;
}

Links links_for(int at_flags) {
  return (at_flags & AT_SYMLINK_NOFOLLOW) != 0 ? Links::keep_last : Links::follow;
}

Place resolve(Call& call, int directory, uint64_t address, Links links) {
  const std::optional<std::string> path = call.tracee.read_path(address);
  if (!path) return {.error = call.tracee.get<char>(address) != 0 ? ENAMETOOLONG : EFAULT};
  if (path->empty()) return {.error = ENOENT};
  if (const auto text = basic_host_file(call, *path)) return simulated_place(*path, {*text});
  std::string base;
  if (!path->starts_with('/')) {
    const std::string link = proc_entry(call.process.real, "fd/" + std::to_string(directory));
    base =
        directory == AT_FDCWD ? call.process.directory : as_seen(call.machine, link_target(link));
    if (!base.starts_with('/')) return {.error = base.empty() ? EBADF : ENOTDIR};
  }
  std::string whole = base + "/" + *path;
  if (base.ends_with(kDeleted) && is_within(*path, "..") &&
      !call.machine.has(quirk::sorted_folders))
    whole = base.substr(0, base.rfind('/')) + "/" + path->substr(1);  // its parent remains
  Place place = walk_path(call, whole, links, base.empty(), base);
  place.has_final_slash = path->ends_with('/') && !call.machine.has(quirk::coarse_file_metadata);
  const bool needs_directory = path->ends_with('/') && place.exists;
  const bool passes_link = needs_directory && S_ISLNK(place.status.st_mode);
  if (passes_link) place = walk_path(call, whole, Links::follow, false, base);
  if (place.exists && S_ISDIR(place.status.st_mode) && !call.machine.has(quirk::sorted_folders)) {
    const std::string_view last =
        after_last_slash(std::string_view(*path).substr(0, path->find_last_not_of('/') + 1));
    place.error_as_name = last == "."    ? EINVAL
                          : last == ".." ? ENOTEMPTY
                          : passes_link  ? ENOTDIR
                                         : 0;
  }
  if (needs_directory && place.exists && !S_ISDIR(place.status.st_mode)) place.error = ENOTDIR;
  if (place.exists || place.area == Area::own) note_query(call, *path);
  call.machine.has_missed_path = !place.exists && !is_within(place.path, kHome);
  if (place.area == Area::hidden) {
    call.machine.gaps.note_hidden_path(base.empty() ? *path : base + "/" + *path);
  }
  return place;
}

Place place_of_descriptor(Call& call, int number) {
  if (const std::string& own = call.process.directory; number == AT_FDCWD)
    return walk_path(call, own, Links::follow, false, own);
  Place place{.real = proc_entry(call.process.real, "fd/" + std::to_string(number))};
  place.exists = stat(place.real.c_str(), &place.status) == 0;
  if (!place.exists) return {.error = EBADF};
  const std::string target = link_target(place.real);
  if (const auto directory = simulated_directory(target)) return locate(call, *directory);
  if (target == "/dev/null" && is_assertion_file(call.process.file(number)))
    return assertion_file_place();
  place.path = as_seen(call.machine, target);
  place.socket_inode = socket_inode(call.machine, call.process, number);
  if (std::optional<std::string> inner = call.machine.folder.inner_path(target)) {
    place.area = Area::own;
    place.inner = std::move(*inner);
  } else if (!target.starts_with('/')) {
    place.area = Area::device;
    place.path = target.substr(0, target.find(':'));  // without the real inode number
  } else if (is_within(target, "/proc")) {
    place.path = kSelf;
  } else if (target.starts_with("/memfd:")) {
    place.status = host_file_status(place.status.st_size);
  }
  return place;
}

Place resolve_at(Call& call, int directory, uint64_t address, int at_flags) {
  const bool names_descriptor =
      (at_flags & AT_EMPTY_PATH) != 0 && call.tracee.get<char>(address) == '\0';
  return names_descriptor ? place_of_descriptor(call, directory)
                          : resolve(call, directory, address, links_for(at_flags));
}

std::string read_link(const Call& call, const Place& place) {
  if (place.text) return *place.text;
  if (place.path == "/proc/self/cwd") return call.process.directory;
  std::string target = link_target(place.real);
  const Mounts& mounts = call.machine.mounts;
  if (place.area == Area::own && is_within(place.path, kHome)) return target;
  if (mount_of(mounts, place.path) != nullptr) return path_in_node(mounts, target);
  if (!is_within(place.path, "/proc")) return target;
  if (target.starts_with('/')) return as_seen(call.machine, target);
  const uint64_t inode = std::max<uint64_t>(place.socket_inode, 1);  // never the real one
  return target.substr(0, target.find(':')) + ":[" + std::to_string(inode) + "]";
}

// JavaScript's numbers have only 53 bits.
uint64_t inode_of_path(const std::string& path) {
  return (uint64_t{1} << 32) + (SplitMix(hash_of_text(path)).next() >> 12);
}

void move_working_directories(Machine& machine, const std::string& from, const std::string& to,
                              bool exchanges) {
  if (machine.has(quirk::sorted_folders) || from == to) return;
  for (auto& [id, process] : machine.processes) {
    std::string& path = process.directory;
    if (is_within(path, from)) {
      path.replace(0, from.size(), to);
    } else if (is_within(path, to)) {
      path.replace(0, to.size(), exchanges ? from : to + std::string(kDeleted));
    }
  }
}

void note_opened(Machine& machine, const Place& place) {
  if (!place.is_on_host() || !S_ISREG(place.status.st_mode) || is_within(place.path, "/proc"))
    return;
  if (access(place.real.c_str(), R_OK) != 0) return;
  note_opened_outside(place.real);
  // A start-up that loads more code makes progress. No loop can do that for ever.
  if (machine.opened_host_files.insert(hash_of_text(place.real)).second) machine.cpu_debt = 0;
  if (place.area == Area::borrowed) {
    machine.borrowed_directories.insert(place.real.substr(0, place.real.rfind('/')));
  }
}

void note_opened_outside(const std::string& path) {
  static std::mutex mutex;
  const std::lock_guard lock(mutex);
  opened_files().insert(path);
}

const std::set<std::string>& opened_outside() { return opened_files(); }

}  // namespace ordain::runner
