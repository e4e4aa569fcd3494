#include "tools/programs/clusters/snapshot.h"

#include <sys/stat.h>

#include <ctime>
#include <iomanip>
#include <istream>
#include <ostream>
#include <vector>

#include "sim/base/hash.h"
#include "sim/base/interrupted.h"
#include "tools/process/file_hash.h"
#include "tools/process/interrupt.h"
#include "tools/process/lies_in.h"

namespace ordain::clusters {

namespace fs = std::filesystem;

int64_t file_time_now() {
  return int64_t(fs::file_time_type::clock::now().time_since_epoch().count());
}

FileState state_of_file(const fs::path& path, const FileState& known) {
  constexpr uint32_t kPermissions = 07777;
  const time_t now = std::time(nullptr);
  struct stat status {};
  if (stat(path.c_str(), &status) != 0) return {};
  if (S_ISDIR(status.st_mode)) return {FileState::Kind::folder};
  if (!S_ISREG(status.st_mode)) return {FileState::Kind::other};
  std::error_code ignored;
  FileState out{FileState::Kind::file, "", status.st_mode & kPermissions,
                int64_t(fs::last_write_time(path, ignored).time_since_epoch().count())};
  // An edit can keep the size and the modification time, and within a second the change time too.
  if (status.st_ctime < now) {
    out.stamp = hash_of(
        std::vector<int64_t>{status.st_size, int64_t(status.st_ino), out.time, status.st_ctime});
  }
  out.contents = out.stamp != 0 && out.stamp == known.stamp ? known.contents : hash_of_file(path);
  return out;
}

const FileState& state_in(const Snapshot& snapshot, const std::string& name) {
  static const FileState kMissing;
  const auto found = snapshot.find(name);
  return found == snapshot.end() ? kMissing : found->second;
}

Snapshot take_snapshot(const fs::path& folder, const Snapshot& known,
                       const std::function<bool(const fs::path&)>& is_left_out) {
  Snapshot out;
  const size_t start_of_name = (folder / "").native().size();
  fs::recursive_directory_iterator at(folder, fs::directory_options::skip_permission_denied);
  for (; at != fs::recursive_directory_iterator(); ++at) {
    if (interrupted()) throw Interrupted{};
    const fs::path& path = at->path();
    const std::string name = path.native().substr(start_of_name);
    if (is_left_out && is_left_out(path)) {
      at.disable_recursion_pending();
    } else if (at->is_symlink()) {
      const fs::path target = fs::read_symlink(path);
      out[name] = {FileState::Kind::link, lies_in(folder, target)
                                              ? target.lexically_relative(path.parent_path())
                                              : target};
    } else if (FileState state = state_of_file(path, state_in(known, name));
               state.kind == FileState::Kind::file || state.kind == FileState::Kind::folder) {
      out[name] = std::move(state);
    }
  }
  return out;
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
    fs::copy_file(original, path);
    fs::permissions(path, fs::perms(state.mode));
    fs::last_write_time(path, time);
  }
}

std::ostream& operator<<(std::ostream& out, const FileState& state) {
  return out << int(state.kind) << ' ' << std::quoted(state.contents) << ' ' << state.mode << ' '
             << state.time << ' ' << state.stamp << '\n';
}

std::istream& operator>>(std::istream& in, FileState& state) {
  int kind = 0;
  in >> kind >> std::quoted(state.contents) >> state.mode >> state.time >> state.stamp;
  state.kind = FileState::Kind(kind);
  return in;
}

std::ostream& operator<<(std::ostream& out, const Snapshot& snapshot) {
  out << snapshot.size() << '\n';
  for (const auto& [name, state] : snapshot) out << std::quoted(name) << ' ' << state;
  return out;
}

std::istream& operator>>(std::istream& in, Snapshot& snapshot) {
  size_t left = 0;
  in >> left;
  for (std::string name; left > 0 && in >> std::quoted(name); --left) in >> snapshot[name];
  return in;
}

}  // namespace ordain::clusters
