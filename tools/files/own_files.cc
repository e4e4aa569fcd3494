#include "tools/files/own_files.h"

#if defined(__linux__) && !defined(ORDAIN_POSIX_ONLY)
#include <sys/xattr.h>
#endif

#include <fstream>
#include <optional>
#include <set>

#include "sim/base/encode.h"
#include "sim/base/error.h"
#include "sim/base/hash.h"
#include "sim/base/text.h"
#include "tools/files/folder_lock.h"
#include "tools/files/path_claims.h"
#include "tools/process/file_hash.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

#if defined(__linux__) && !defined(ORDAIN_POSIX_ONLY)
constexpr const char* kStampAttribute = "user.ordain";
bool set_stamp_attribute(const fs::path& path, const std::string& stamp) {
  return ::lsetxattr(path.c_str(), kStampAttribute, stamp.data(), stamp.size(), 0) == 0;
}
bool get_stamp_attribute(const fs::path& path, std::string& stamp) {
  return ::lgetxattr(path.c_str(), kStampAttribute, stamp.data(), stamp.size()) > 0;
}
#else
bool set_stamp_attribute(const fs::path&, const std::string&) { return false; }
bool get_stamp_attribute(const fs::path&, std::string&) { return false; }
#endif

fs::path stamp_file(const fs::path& path) {
  return path.parent_path() / ("." + path.filename().string() + ".ordain");
}

fs::file_status entry_status(const fs::path& path) {
  std::error_code ignored;
  return fs::symlink_status(path, ignored);
}

// Follows no link.
std::set<fs::path> children_of(const fs::path& path) {
  std::set<fs::path> out;
  if (!fs::is_directory(entry_status(path))) return out;
  std::error_code error;
  for (fs::directory_iterator at(path, error), end; !error && at != end; at.increment(error)) {
    out.insert(at->path());
  }
  return out;
}

// Returns the stamp for the contents of `source` under the name `path`.
std::string stamp_of(const fs::path& source, const fs::path& path) {
  std::error_code no_link;
  const std::string target = fs::read_symlink(source, no_link);
  std::vector<std::string> parts{resolved_path(path.parent_path() / ".").filename(),
                                 path.filename(), no_link ? hash_of_file(source) : target};
  for (const fs::path& child : children_of(source)) parts.push_back(stamp_of(child, child));
  return hex64(hash_of(parts));
}

void put_stamp(const fs::path& source, const fs::path& path) {
  const std::string stamp = stamp_of(source, path);
  if (set_stamp_attribute(source, stamp) || !fs::exists(entry_status(source))) return;
  std::error_code error;
  fs::remove(stamp_file(path), error);  // it may be a link
  if (!error) std::ofstream(stamp_file(path)) << stamp;
}

// Returns the last backup, which may be empty, and the next one.
std::pair<fs::path, fs::path> backups_of(const fs::path& path, Backup kind) {
  const std::string name = (kind == Backup::hidden ? "." : "") + path.filename().string();
  fs::path last;
  for (uint64_t n = 1;; ++n) {
    fs::path next = path.parent_path() / (name + ".~" + std::to_string(n) + "~");
    if (!fs::exists(entry_status(next))) return {last, next};
    last = std::move(next);
  }
}

[[noreturn]] void refuse_without_backup(const fs::path& path, const std::error_code& error) {
  throw InputError(
      path, Problem{"", "it is unchanged, because no backup can be made: " + error.message(), "",
                    "choose another path"});
}

}  // namespace

void stamp_as_own(const fs::path& path) { put_stamp(path, path); }

bool is_own_file(const fs::path& path) {
  std::string saved = hex64(0);
  if (!get_stamp_attribute(path, saved)) {
    if (!fs::is_regular_file(entry_status(stamp_file(path)))) return false;
    std::ifstream(stamp_file(path)).read(saved.data(), std::ssize(saved));
  }
  return saved == stamp_of(path, path);
}

bool remove_if_own(const fs::path& path) {
  if (std::error_code ignored; is_own_file(path)) {
    fs::remove_all(path, ignored);
    fs::remove(stamp_file(path), ignored);
  }
  return !fs::exists(entry_status(path));
}

void remove_own_files(const fs::path& folder) {
  const std::set<fs::path> children = children_of(folder);
  for (const fs::path& child : children) {
    if (!remove_if_own(child)) remove_own_files(child);
  }
  if (std::error_code not_empty; !children.empty()) fs::remove(folder, not_empty);
}

bool is_backup_name(const fs::path& path) {
  const std::string end = path.extension();
  return end.starts_with(".~") && end.ends_with('~');
}

bool copy_as_backup(const fs::path& path, const fs::path& backup) {
  if (fs::exists(entry_status(backup))) return false;
  std::error_code error, ignored;
  if (fs::copy_file(path, backup, error)) return true;
  if (error == std::errc::file_exists) return false;  // another command has just made it
  fs::remove(backup, ignored);
  refuse_without_backup(path, error);
}

std::string back_up_file(const fs::path& path, Backup kind) {
  const auto [last, next] = backups_of(path, kind);
  const std::string hash = hash_of_file(path);
  if (!hash.empty() && hash == hash_of_file(last)) return last;
  return copy_as_backup(path, next) ? next.string() : back_up_file(path, kind);
}

Warning backup_warning(const std::string& path, const std::string& backup) {
  return {path + " may have your changes, so it is kept as " + backup};
}

void vacate_path(const fs::path& path, const Warn& warn, Backup kind) {
  if (remove_if_own(path)) return;
  const fs::path backup = backups_of(path, kind).second;
  std::error_code error;
  fs::rename(path, backup, error);
  if (error) refuse_without_backup(path, error);
  warn(backup_warning(path, backup));
}

void close_own_file(OutputFile& file, const Warn& warn, Backup kind) {
  std::optional<FolderLock> lock;
  if (const std::string& draft = file.flush(); !draft.empty()) {
    const fs::path target = resolved_path(file.path());
    lock.emplace(target.parent_path());
    std::error_code missing;
    if (!fs::is_empty(target, missing) && !missing && !is_own_file(target) &&
        hash_of_file(target) != hash_of_file(draft)) {
      warn(backup_warning(file.path(), back_up_file(file.path(), kind)));
    }
    put_stamp(draft, target);
  }
  file.close();
}

void write_own_file(const std::string& option, const fs::path& path, std::string_view text,
                    const Warn& warn, Backup kind) {
  OutputFile file(option, path);
  file.write(text);
  close_own_file(file, warn, kind);
}

}  // namespace ordain
