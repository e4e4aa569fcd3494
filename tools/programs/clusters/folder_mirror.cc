#include "tools/programs/clusters/folder_mirror.h"

#include <sys/stat.h>

#include <filesystem>
#include <map>
#include <vector>

#include "sim/base/hash.h"
#include "tools/process/interrupt.h"
#include "tools/process/lies_in.h"

namespace ordain::clusters {
namespace {

namespace fs = std::filesystem;

// A link within the source becomes a link within the mirror.
fs::path mirrored_target(const fs::path& source, const fs::path& link) {
  const fs::path target = fs::read_symlink(link);
  return lies_in(source, target) ? target.lexically_relative(link.parent_path()) : target;
}

// A build can set the modification time, so the copy must also have the later change time.
bool is_mirrored(const fs::path& source, const fs::path& original, const fs::path& copy) {
  const fs::file_status from = fs::symlink_status(original), to = fs::symlink_status(copy);
  if (fs::is_other(from)) return !fs::exists(to);
  if (from.type() != to.type()) return false;
  if (fs::is_directory(from)) return true;
  if (fs::is_symlink(from)) return mirrored_target(source, original) == fs::read_symlink(copy);
  const auto change_time = [](const fs::path& path) {
    struct stat status {};
    stat(path.c_str(), &status);
    return status.st_ctime;
  };
  return fs::file_size(original) == fs::file_size(copy) &&
         fs::last_write_time(original) == fs::last_write_time(copy) &&
         change_time(original) < change_time(copy);
}

// Returns relative paths. A folder stands for all its contents.
std::vector<fs::path> outdated_paths(const fs::path& source, const fs::path& mirror) {
  std::vector<fs::path> out;
  for (fs::recursive_directory_iterator at(source), end; at != end; ++at) {
    const fs::path name = at->path().lexically_relative(source);
    if (is_mirrored(source, at->path(), mirror / name)) continue;
    out.push_back(name);
    at.disable_recursion_pending();
  }
  for (fs::recursive_directory_iterator at(mirror), end; at != end; ++at) {
    const fs::path name = at->path().lexically_relative(mirror);
    const fs::file_status original = fs::symlink_status(source / name);
    if (!fs::exists(original)) out.push_back(name);
    if (!fs::is_directory(original)) at.disable_recursion_pending();
  }
  return out;
}

void copy_to_mirror(const fs::path& source, const fs::path& original, const fs::path& copy) {
  if (interrupted()) throw Interrupted{};
  const fs::file_status status = fs::symlink_status(original);
  if (fs::is_symlink(status)) {
    fs::create_symlink(mirrored_target(source, original), copy);
  } else if (fs::is_regular_file(status)) {
    fs::copy_file(original, copy);
    fs::last_write_time(copy, fs::last_write_time(original));
  } else if (fs::is_directory(status)) {
    fs::create_directory(copy);
    for (const fs::directory_entry& each : fs::directory_iterator(original)) {
      copy_to_mirror(source, each.path(), copy / each.path().filename());
    }
  }
}

}  // namespace

bool is_mirror_current(const std::string& source, const std::string& mirror) {
  return fs::exists(mirror) && outdated_paths(source, mirror).empty();
}

bool has_unmirrored_names(const std::string& source, const std::string& mirror) {
  for (const fs::directory_entry& each : fs::recursive_directory_iterator(source)) {
    const fs::path copy = mirror / each.path().lexically_relative(source);
    if (!fs::is_other(each.symlink_status()) && !fs::exists(fs::symlink_status(copy))) return true;
  }
  return false;
}

uint64_t stamp_of_mirror(const std::string& mirror) {
  if (!fs::exists(mirror)) return 0;
  std::map<std::string, std::vector<int64_t>> files;
  for (const fs::directory_entry& each : fs::recursive_directory_iterator(mirror)) {
    std::vector<int64_t>& values = files[each.path().string()];
    if (!fs::is_regular_file(each.symlink_status())) continue;
    values = {int64_t(each.file_size()),
              int64_t(each.last_write_time().time_since_epoch().count())};
  }
  return hash_of(files);
}

void update_mirror(const std::string& source, const std::string& mirror,
                   const std::set<std::string>* only) {
  fs::create_directory(mirror);
  for (const fs::path& name : outdated_paths(source, mirror)) {
    if (only != nullptr && !only->contains(name.string())) continue;
    fs::remove_all(mirror / name);
    copy_to_mirror(source, source / name, mirror / name);
  }
}

}  // namespace ordain::clusters
