#include "tools/files/path_claims.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <map>
#include <mutex>
#include <optional>
#include <set>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/explore/campaign/record_file.h"
#include "tools/files/input_files.h"
#include "tools/process/interrupt.h"
#include "tools/process/lies_in.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

using FileId = std::pair<dev_t, ino_t>;

struct PathClaim {
  std::string option;  // empty for an input
  std::string path;    // as it was named
  bool is_folder = false;
};

struct PathClaims {
  std::mutex mutex;
  std::map<FileId, PathClaim> existing;   // the inputs, and the outputs that exist already
  std::map<fs::path, PathClaim> outputs;  // by resolved path
  std::map<std::pair<fs::path, std::string>, std::string> input_folders;  // with a pattern: name
  unsigned open_scopes = 0;
};

PathClaims& path_claims() {
  static PathClaims claims;
  return claims;
}

std::optional<FileId> regular_file_id(const std::string& path) {
  struct stat status {};
  if (::stat(path.c_str(), &status) != 0 || !S_ISREG(status.st_mode)) return std::nullopt;
  return FileId{status.st_dev, status.st_ino};
}

// The claim's path is checked again, because the inode of a deleted file is reused.
const PathClaim* claim_of_file(const std::optional<FileId>& id) {
  const auto& existing = path_claims().existing;
  const auto found = id ? existing.find(*id) : existing.end();
  if (found == existing.end() || regular_file_id(found->second.path) != id) return nullptr;
  return &found->second;
}

[[noreturn]] void refuse_output(const PathClaim& output, const std::string& why) {
  throw InputError(output.option,
                   Problem{"", "\"" + output.path + "\" " + why, "", "choose another path"});
}

[[noreturn]] void refuse_conflict(const PathClaim& output, const PathClaim& other) {
  const std::string name = other.path == output.path ? "" : " (\"" + other.path + "\")";
  refuse_output(output, other.option.empty() ? "would replace an input of this command" + name
                                             : "is also the output of " + other.option + name);
}

bool is_open_as(int descriptor, const FileId& id) {
  struct stat status {};
  return ::fstat(descriptor, &status) == 0 && FileId{status.st_dev, status.st_ino} == id;
}

// Waits briefly, because the workers of a killed campaign hold its lock until they end.
bool is_locked_file(const std::string& path) {
  constexpr int kAttempts = 20, kPauseMicroseconds = 25'000;
  const int file = ::open(path.c_str(), O_RDONLY | O_CLOEXEC);
  if (file < 0) return false;
  int attempt = 0;
  for (; attempt < kAttempts && ::flock(file, LOCK_SH | LOCK_NB) != 0 && errno == EWOULDBLOCK;
       ++attempt) {
    ::usleep(kPauseMicroseconds);
  }
  ::close(file);
  return attempt == kAttempts;
}

void require_unlocked(const PathClaim& output, const FileId& id) {
  // `flock FILE ordain ...` takes the lock for this command, and passes its descriptor on.
  constexpr int kDescriptors = 256;
  if (!is_locked_file(output.path)) return;
  for (int descriptor = 0; descriptor < kDescriptors; ++descriptor) {
    if (is_open_as(descriptor, id) && read_head_record(output.path).empty()) return;
  }
  refuse_output(output, "is locked: a campaign or another program is using it");
}

void require_no_standard_stream(const PathClaim& output, const FileId& id) {
  constexpr std::array kStreams{"input", "output", "error"};
  for (size_t descriptor = 0; descriptor < kStreams.size(); ++descriptor) {
    if (!is_open_as(static_cast<int>(descriptor), id)) continue;
    refuse_output(output, std::string("is also this command's standard ") + kStreams[descriptor]);
  }
}

void add_output_claim(const PathClaim& output, const fs::path& real) {
  auto& outputs = path_claims().outputs;
  for (fs::path at = real; at.has_relative_path(); at = at.parent_path()) {
    const auto found = outputs.find(at);
    if (found == outputs.end() || found->second.option == output.option) continue;
    if (!found->second.is_folder || (at == real && !output.is_folder)) {
      refuse_conflict(output, found->second);
    }
  }
  outputs.emplace(real, output);
}

// Returns the name of the input folder that would include the file. Hidden files are not read.
std::optional<std::string> input_folder_with(const fs::path& real) {
  for (const auto& [source, name] : path_claims().input_folders) {
    const auto& [folder, pattern] = source;
    if (!lies_in(folder, real)) continue;
    const std::string below = real.lexically_relative(folder).generic_string();
    const bool hidden = below.starts_with('.') || below.find("/.") != std::string::npos;
    if (!hidden && matches_pattern(below, pattern)) return name;
  }
  return std::nullopt;
}

}  // namespace

PathClaimScope::PathClaimScope() {
  PathClaims& claims = path_claims();
  const std::lock_guard lock(claims.mutex);
  if (claims.open_scopes++ > 0) return;
  claims.existing.clear();
  claims.outputs.clear();
  claims.input_folders.clear();
}

PathClaimScope::~PathClaimScope() {
  const std::lock_guard lock(path_claims().mutex);
  --path_claims().open_scopes;
}

void note_input(const std::string& path) {
  const std::optional<FileId> id = regular_file_id(path);
  if (!id) return;
  const std::lock_guard lock(path_claims().mutex);
  const PathClaim input{"", path};
  const PathClaim* earlier = claim_of_file(id);
  const PathClaim replaced = earlier != nullptr ? *earlier : input;
  path_claims().existing[*id] = input;  // first, so that the output cannot be closed any more
  if (!replaced.option.empty()) refuse_conflict(replaced, input);
}

void note_input_folder(const fs::path& folder, const std::string& pattern) {
  const std::lock_guard lock(path_claims().mutex);
  path_claims().input_folders[{resolved_path(folder), pattern}] = folder.string();
}

void claim_output(const std::string& option, const std::string& path,
                  const std::string& replaceable) {
  survive_failed_writes();
  const std::lock_guard lock(path_claims().mutex);
  const PathClaim output{option, path};
  const std::optional<FileId> id = regular_file_id(path);
  const bool replaces_input = id && id == regular_file_id(replaceable);
  const PathClaim* other = replaces_input ? nullptr : claim_of_file(id);
  if (other != nullptr && other->option != option) refuse_conflict(output, *other);
  std::error_code ignored;
  if (named_descriptor(path) >= 0 || fs::is_other(path, ignored)) return;
  if (id) require_unlocked(output, *id);
  const fs::path real = resolved_path(path);
  add_output_claim(output, real);
  if (id && !replaces_input) {
    require_no_standard_stream(output, *id);
    // The path's next version may get the inode of a version that is already replaced.
    std::erase_if(path_claims().existing, [&](const auto& entry) {
      return entry.second.option == option && entry.second.path == path;
    });
    path_claims().existing[*id] = output;
  }
}

void claim_output_folder(const std::string& option, const std::string& path) {
  survive_failed_writes();
  const std::lock_guard lock(path_claims().mutex);
  add_output_claim({option, path, true}, resolved_path(path));
}

void require_outside_inputs(const std::string& option, const fs::path& path) {
  const std::lock_guard lock(path_claims().mutex);
  const std::optional<std::string> folder = input_folder_with(resolved_path(path));
  if (!folder) return;
  throw InputError(option, Problem{"",
                                   "files in \"" + path.parent_path().string() +
                                       "\" would become part of the input \"" + *folder + "\"",
                                   "", "choose a folder outside it"});
}

Warnings outputs_inside_inputs() {
  const std::lock_guard lock(path_claims().mutex);
  Warnings out;
  std::set<std::string> options;
  for (const auto& [real, output] : path_claims().outputs) {
    const std::optional<std::string> folder = input_folder_with(real);
    if (!folder || output.is_folder || !options.insert(output.option).second) continue;
    out.push_back({output.option + ": \"" + output.path + "\" is in the input folder \"" + *folder +
                   "\", so the next run will read it"});
  }
  return out;
}

bool is_claimed(const std::string& path, const std::string& except) {
  const std::lock_guard lock(path_claims().mutex);
  const PathClaim* claim = claim_of_file(regular_file_id(path));
  const auto output = path_claims().outputs.find(resolved_path(path));
  if (claim == nullptr && output != path_claims().outputs.end()) claim = &output->second;
  return claim != nullptr && (claim->option.empty() || claim->option != except);
}

std::vector<fs::path> claimed_outputs_in(const fs::path& folder) {
  const std::lock_guard lock(path_claims().mutex);
  const fs::path real = resolved_path(folder);
  std::vector<fs::path> out;
  for (const auto& [path, claim] : path_claims().outputs) {
    if (path.parent_path() == real) out.push_back(folder / path.filename());
  }
  return out;
}

fs::path resolved_path(const fs::path& path) {
  int links_left = 40;  // ends a cycle of links
  std::error_code error;
  const fs::path absolute = fs::absolute(path, error);
  std::vector<fs::path> rest(absolute.begin(), absolute.end());
  std::reverse(rest.begin(), rest.end());
  fs::path out;
  while (!rest.empty()) {
    const fs::path part = std::move(rest.back());
    rest.pop_back();
    if (part.empty() || part == ".") continue;
    const fs::path next = part == ".." ? out.parent_path() : out / part;
    const fs::path target = fs::read_symlink(next, error);
    if (error || --links_left < 0) {
      out = next;
    } else {
      const std::vector<fs::path> parts(target.begin(), target.end());
      rest.insert(rest.end(), parts.rbegin(), parts.rend());
    }
  }
  return out;
}

int named_descriptor(const std::string& path) {
  if (path == "/dev/stdout") return 1;
  if (path == "/dev/stderr") return 2;
  for (const std::string_view prefix : {"/dev/fd/", "/proc/self/fd/"}) {
    if (!path.starts_with(prefix)) continue;
    const std::optional<uint64_t> number = parse_u64(path.substr(prefix.size()));
    if (number && *number <= INT32_MAX) return static_cast<int>(*number);
  }
  std::error_code error;
  // A loop of links has no status, so the recursion ends.
  if (!fs::exists(path, error) || !fs::is_symlink(path, error)) return -1;
  const fs::path target = fs::read_symlink(path, error);
  return error ? -1 : named_descriptor((fs::path(path).parent_path() / target).string());
}

}  // namespace ordain
