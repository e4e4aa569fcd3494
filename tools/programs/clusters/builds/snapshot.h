// Describes files by their contents. The functions throw filesystem_error and Interrupted.
#pragma once

#include <cstdint>
#include <filesystem>
#include <functional>
#include <iosfwd>
#include <string>
#include <utility>
#include <vector>

namespace ordain::clusters {

struct FileState {
  enum class Kind : uint8_t { missing, file, folder, link, other };

  Kind kind = Kind::missing;
  std::string contents{};  // a file's hash, or a link's target
  uint32_t mode = 0;       // this and the following are only for regular files
  int64_t time = 0;        // of the last modification
  uint64_t stamp = 0;      // while it is unchanged, so is the file; 0: unknown

  bool operator==(const FileState&) const = default;
  bool has_contents_of(const FileState& other) const {
    return kind == other.kind && contents == other.contents;
  }
  bool is_same_as(const FileState& other) const {
    return has_contents_of(other) && mode == other.mode;
  }
};

// Sorted by relative path, so a folder precedes its entries. Each test makes many passes over a
// project's snapshots, for which std::map is slow. Boost's flat_map breaks strict aliasing in the
// versions up to 1.85.
using Snapshot = std::vector<std::pair<std::string, FileState>>;

// Returns the present time, in the unit of FileState::time.
int64_t file_time_now();

// Follows links. It reads the file only if `known` may be outdated.
FileState state_of_file(const std::filesystem::path& path, const FileState& known = {});

// Compares names, contents and modes.
bool has_same_files(const Snapshot& one, const Snapshot& other);

bool has_entry(const Snapshot& snapshot, const std::string& name);

// Returns the state of a missing file if the snapshot lacks the name.
const FileState& state_in(const Snapshot& snapshot, const std::string& name);

// Does the same, but in constant time for the name that follows the previous one.
class SnapshotCursor {
 public:
  explicit SnapshotCursor(const Snapshot& snapshot)
      : snapshot_(snapshot), next_(snapshot.begin()) {}
  const FileState& state_of(const std::string& name);

 private:
  const Snapshot& snapshot_;
  Snapshot::const_iterator next_;
};

using FileFilter = std::function<bool(const std::string& path, FileState::Kind kind)>;

// Leaves out devices, pipes, sockets and unreadable files. A link into the folder gets a relative
// target.
Snapshot take_snapshot(const std::filesystem::path& folder, const Snapshot& known,
                       const FileFilter& is_left_out = {});

// Replaces `path` with a folder, a link, or a copy of `original` with that file's time and holes.
void create_from_state(const std::filesystem::path& path, const FileState& state,
                       const std::filesystem::path& original);

std::ostream& operator<<(std::ostream& out, const FileState& state);
std::istream& operator>>(std::istream& in, FileState& state);
std::ostream& operator<<(std::ostream& out, const Snapshot& snapshot);
std::istream& operator>>(std::istream& in, Snapshot& snapshot);

}  // namespace ordain::clusters
