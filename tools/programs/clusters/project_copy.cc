#include "tools/programs/clusters/project_copy.h"

#include <sys/stat.h>

#include <filesystem>
#include <fstream>
#include <iomanip>
#include <map>

#include "sim/base/interrupted.h"
#include "tools/process/interrupt.h"
#include "tools/programs/clusters/cache_entry.h"
#include "tools/programs/runner/project_view.h"

namespace ordain::clusters {
namespace {

namespace fs = std::filesystem;

constexpr const char* kListOfSources = ".ordain-sources";

// CMake's folder names the original project, into which a build would then write.
bool is_left_out_of_copy(const fs::path& path) {
  std::error_code ignored;
  return path.filename() == ".git" || runner::is_results_folder(path.string()) ||
         fs::equivalent(path, cache_folder(), ignored) ||
         (fs::exists(path / "CMakeCache.txt", ignored) && !fs::exists(path / "CMakeLists.txt"));
}

// A link into the project must lead into the copy, and any other to its old target.
fs::path target_in_copy(const fs::path& link, const fs::path& project) {
  const fs::path target = (link.parent_path() / fs::read_symlink(link)).lexically_normal();
  const bool is_outside = *target.lexically_relative(project).begin() == "..";
  return is_outside ? target : target.lexically_relative(link.parent_path());
}

// The time of the last change of status also shows an edit that keeps the modification time.
std::string stamp_of_source(const fs::path& path) {
  struct stat status {};
  lstat(path.c_str(), &status);
  return std::to_string(status.st_size) + ' ' + std::to_string(status.st_mode) + ' ' +
         std::to_string(fs::last_write_time(path).time_since_epoch().count()) + ' ' +
         std::to_string(status.st_ctime);
}

void copy_source(const fs::path& from, const fs::path& to, const fs::path& project) {
  const fs::file_status status = fs::symlink_status(from);
  if (fs::is_directory(status) && fs::is_directory(fs::symlink_status(to))) return;
  fs::remove_all(to);
  if (fs::is_symlink(status)) return fs::create_symlink(target_in_copy(from, project), to);
  if (fs::is_directory(status)) return static_cast<void>(fs::create_directory(to));
  fs::copy_file(from, to);
  fs::permissions(to, fs::perms::owner_write, fs::perm_options::add);
  fs::last_write_time(to, fs::last_write_time(from));
}

}  // namespace

SourceStamps stamps_of_sources(const fs::path& project) {
  constexpr size_t kMostSources = 500'000;
  SourceStamps out;
  fs::recursive_directory_iterator at(project, fs::directory_options::skip_permission_denied);
  for (; at != fs::recursive_directory_iterator(); ++at) {
    if (interrupted()) throw Interrupted{};
    if (out.size() == kMostSources) {
      throw fs::filesystem_error("", project, std::make_error_code(std::errc::file_too_large));
    }
    const std::string name = at->path().lexically_relative(project).string();
    const fs::file_status status = at->symlink_status();
    if (fs::is_regular_file(status)) {
      if (at->path().filename() == "CMakeCache.txt") continue;
      out[name] = stamp_of_source(at->path());
    } else if (is_left_out_of_copy(at->path())) {
      at.disable_recursion_pending();
    } else if (fs::is_symlink(status)) {
      out[name] = "link " + target_in_copy(at->path(), project).string();
    } else if (fs::is_directory(status)) {
      out[name] = "folder";
    }
  }
  return out;
}

SourceStamps stamps_of_copies(const fs::path& copy) {
  SourceStamps out;
  std::ifstream in(copy / kListOfSources);
  for (std::string name, stamp; in >> std::quoted(name) >> std::quoted(stamp);) out[name] = stamp;
  return out;
}

std::set<std::string> changed_sources(SourceStamps before, const SourceStamps& after) {
  std::set<std::string> out;
  for (const auto& [name, stamp] : after) {
    if (before[name] != stamp) out.insert(name);
    before.erase(name);
  }
  for (const auto& removed : before) out.insert(removed.first);
  return out;
}

void update_project_copy(const std::string& project, const std::string& copy) {
  const fs::path folder(copy);
  const SourceStamps sources = stamps_of_sources(project);
  SourceStamps copied = stamps_of_copies(folder);
  std::multimap<fs::file_time_type, fs::path> changed;  // by their originals' times
  const bool has_results = !copied.empty();
  for (auto old = copied.rbegin(); old != copied.rend(); ++old) {
    // The build may have put a link in place of a folder.
    const fs::path path = folder / old->first;
    const bool is_in_copy = fs::weakly_canonical(path.parent_path()) ==
                            (fs::canonical(folder) / old->first).parent_path();
    if (!sources.contains(old->first) && is_in_copy) fs::remove_all(path);
  }
  for (const auto& [name, stamp] : sources) {
    if (interrupted()) throw Interrupted{};
    const bool is_current =
        stamp != "folder" && copied[name] == stamp && fs::exists(fs::symlink_status(folder / name));
    if (is_current) continue;
    copy_source(fs::path(project) / name, folder / name, project);
    const bool is_edited = has_results && copied[name] != stamp;
    if (is_edited && fs::is_regular_file(fs::symlink_status(folder / name)))
      changed.emplace(fs::last_write_time(folder / name), folder / name);
  }
  // A source that was edited during the last build is older than the results of its earlier copy.
  for (const auto& each : changed)
    fs::last_write_time(each.second, fs::file_time_type::clock::now());
  std::ofstream out(folder / kListOfSources);
  for (const auto& [name, stamp] : sources) {
    out << std::quoted(name) << ' ' << std::quoted(stamp) << '\n';
  }
}

}  // namespace ordain::clusters
