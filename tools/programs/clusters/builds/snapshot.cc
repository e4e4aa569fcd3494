#include "tools/programs/clusters/builds/snapshot.h"

#include <dirent.h>
#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <ctime>
#include <istream>
#include <memory>
#include <ostream>
#include <vector>

#include "sim/base/interrupted.h"
#include "sim/base/rng.h"
#include "tools/process/file_hash.h"
#include "tools/process/interrupt.h"
#include "tools/process/lies_in.h"
#include "tools/programs/clusters/builds/file_holes.h"

namespace ordain::clusters {

namespace fs = std::filesystem;

namespace {

FileState::Kind kind_of_file(const struct stat& status) {
  if (S_ISREG(status.st_mode)) return FileState::Kind::file;
  if (S_ISDIR(status.st_mode)) return FileState::Kind::folder;
  return S_ISLNK(status.st_mode) ? FileState::Kind::link : FileState::Kind::other;
}

// `before` is a time at which `status` had not yet been taken.
FileState state_of_regular_file(const std::string& path, const struct stat& status, time_t before,
                                const FileState& known) {
  constexpr uint32_t kPermissions = 07777;
  FileState out{FileState::Kind::file, known.contents, status.st_mode & kPermissions, known.time};
  // An edit can keep the size and the modification time, and within a second the change time too.
  if (status.st_ctime < before) {
    out.stamp = status.st_ino;
    for (const int64_t part : {status.st_size, status.st_mtime, status.st_ctime})
      out.stamp = mix64(out.stamp) + part;
    if (out.stamp == known.stamp) return out;
  }
  std::error_code ignored;
  out.time = int64_t(fs::last_write_time(path, ignored).time_since_epoch().count());
  out.contents = is_mostly_holes(status) ? hash_of_sparse_file(path) : hash_of_file(path);
  return out;
}

// Sorted by name. Takes one system call for each entry. An unreadable folder is empty.
std::vector<std::pair<std::string, struct stat>> statuses_in(const std::string& folder) {
  std::vector<std::pair<std::string, struct stat>> out;
  const auto close_folder = [](DIR* each) { closedir(each); };
  const std::unique_ptr<DIR, decltype(close_folder)> entries(opendir(folder.c_str()));
  if (!entries && (errno == EACCES || errno == ENOENT)) return out;
  if (!entries)
    throw fs::filesystem_error("", folder, std::error_code(errno, std::generic_category()));
  std::vector<std::string> names;
  while (const dirent* entry = readdir(entries.get())) {
    const std::string_view name = entry->d_name;
    if (name != "." && name != "..") names.emplace_back(name);
  }
  std::sort(names.begin(), names.end());
  // A name may be listed twice if the file is replaced meanwhile.
  names.erase(std::unique(names.begin(), names.end()), names.end());
  out.reserve(names.size());
  for (std::string& name : names) {
    struct stat status {};
    if (fstatat(dirfd(entries.get()), name.c_str(), &status, AT_SYMLINK_NOFOLLOW) == 0)
      out.emplace_back(std::move(name), status);
  }
  return out;
}

struct SnapshotWalk {
  // `prefix` is empty, or ends with a slash.
  void add_folder(const std::string& prefix) {
    const time_t before = std::time(nullptr);
    const std::string folder = root.native() + '/' + prefix;
    std::string name, path;
    std::vector<std::string> subfolders;  // "lib/" waits until "lib.js" has been added
    for (const auto& [entry, status] : statuses_in(folder)) {
      if (interrupted()) throw Interrupted{};
      name.assign(prefix).append(entry);
      path.assign(folder).append(entry);
      for (; !subfolders.empty() && subfolders.back() < name; subfolders.pop_back())
        add_folder(subfolders.back());
      FileState state{kind_of_file(status)};
      if (state.kind == FileState::Kind::other || (is_left_out && is_left_out(path, state.kind)))
        continue;
      if (state.kind == FileState::Kind::link) state.contents = target_of(path);
      if (state.kind == FileState::Kind::file) {
        state = state_of_regular_file(path, status, before, known.state_of(name));
        if (state.contents.empty()) continue;
      }
      found.emplace_back(name, std::move(state));
      if (S_ISDIR(status.st_mode)) subfolders.push_back(name + '/');
    }
    for (; !subfolders.empty(); subfolders.pop_back()) add_folder(subfolders.back());
  }

  fs::path target_of(const fs::path& link) const {
    const fs::path target = fs::read_symlink(link);
    return lies_in(root, target) ? target.lexically_relative(link.parent_path()) : target;
  }

  const fs::path& root;
  SnapshotCursor known;
  const FileFilter& is_left_out;
  Snapshot found{};
};

Snapshot::const_iterator find_entry(const Snapshot& snapshot, const std::string& name) {
  const auto at = std::partition_point(snapshot.begin(), snapshot.end(),
                                       [&](const auto& entry) { return entry.first < name; });
  return at != snapshot.end() && at->first == name ? at : snapshot.end();
}

// A state's kind, mode, time and stamp. Formatting them would take longer than walking the folder.
using StateNumbers = std::array<uint64_t, 4>;
constexpr char kStartOfState = '=';

}  // namespace

int64_t file_time_now() {
  return int64_t(fs::file_time_type::clock::now().time_since_epoch().count());
}

FileState state_of_file(const fs::path& path, const FileState& known) {
  const time_t before = std::time(nullptr);
  struct stat status {};
  if (stat(path.c_str(), &status) != 0) return {};
  if (!S_ISREG(status.st_mode)) return {kind_of_file(status)};
  return state_of_regular_file(path, status, before, known);
}

bool has_same_files(const Snapshot& one, const Snapshot& other) {
  const auto is_same = [](const auto& left, const auto& right) {
    return left.first == right.first && left.second.is_same_as(right.second);
  };
  return std::equal(one.begin(), one.end(), other.begin(), other.end(), is_same);
}

bool has_entry(const Snapshot& snapshot, const std::string& name) {
  return find_entry(snapshot, name) != snapshot.end();
}

const FileState& state_in(const Snapshot& snapshot, const std::string& name) {
  static const FileState kMissing;
  const auto found = find_entry(snapshot, name);
  return found == snapshot.end() ? kMissing : found->second;
}

const FileState& SnapshotCursor::state_of(const std::string& name) {
  if (next_ == snapshot_.end() || next_->first != name) next_ = find_entry(snapshot_, name);
  return next_ == snapshot_.end() ? state_in(snapshot_, name) : (next_++)->second;
}

Snapshot take_snapshot(const fs::path& folder, const Snapshot& known,
                       const FileFilter& is_left_out) {
  SnapshotWalk walk{folder, SnapshotCursor(known), is_left_out};
  walk.found.reserve(known.size());
  walk.add_folder("");
  return std::move(walk.found);
}

void create_from_state(const fs::path& path, const FileState& state, const fs::path& original) {
  if (interrupted()) throw Interrupted{};
  fs::remove_all(path);
  if (state.kind == FileState::Kind::link) {
    fs::create_symlink(state.contents, path);
  } else if (state.kind == FileState::Kind::folder) {
    fs::create_directory(path);
  } else {
    const fs::file_time_type time = fs::last_write_time(original);
    copy_with_holes(original, path);
    fs::permissions(path, fs::perms(state.mode));
    fs::last_write_time(path, time);
  }
}

std::ostream& operator<<(std::ostream& out, const FileState& state) {
  const StateNumbers numbers{uint64_t(state.kind), state.mode, uint64_t(state.time), state.stamp};
  out.put(kStartOfState).write(reinterpret_cast<const char*>(numbers.data()), sizeof numbers);
  return out << state.contents << '\0';
}

std::istream& operator>>(std::istream& in, FileState& state) {
  StateNumbers numbers{};
  if (char start = 0; in >> start && start != kStartOfState) in.setstate(std::ios::failbit);
  in.read(reinterpret_cast<char*>(numbers.data()), sizeof numbers);
  const auto [kind, mode, time, stamp] = numbers;
  state = {FileState::Kind(kind), "", uint32_t(mode), int64_t(time), stamp};
  return std::getline(in, state.contents, '\0');
}

std::ostream& operator<<(std::ostream& out, const Snapshot& snapshot) {
  out << snapshot.size() << '\n';
  for (const auto& [name, state] : snapshot) out << state << name << '\0';
  return out;
}

std::istream& operator>>(std::istream& in, Snapshot& snapshot) {
  constexpr size_t kMostReserved = 1'000'000;  // the count may be damaged
  size_t left = 0;
  in >> left;
  snapshot.reserve(std::min(left, kMostReserved));
  FileState state;
  for (std::string name; left > 0 && std::getline(in >> state, name, '\0'); --left) {
    if (!snapshot.empty() && name <= snapshot.back().first) {
      in.setstate(std::ios::failbit);
      break;
    }
    snapshot.emplace_back(name, state);
  }
  return in;
}

}  // namespace ordain::clusters
