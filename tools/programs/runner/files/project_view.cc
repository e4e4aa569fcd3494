#include "tools/programs/runner/files/project_view.h"

#include <algorithm>

#include "sim/base/quirks/projects.h"
#include "tools/programs/runner/files/paths.h"
#include "tools/programs/runner/test_results.h"

namespace ordain::runner {
namespace {

void adopt_entry(Call& call, const Place& place) {
  Machine& machine = call.machine;
  const mode_t mode = place.status.st_mode;
  if (place.area != Place::Area::project) return;
  note_opened(machine, place);
  std::string data = S_ISLNK(mode) ? read_link(call, place) : "";
  if (S_ISREG(mode)) data = contents_of(place.real, machine.limits.disk_bytes_per_step + 1);
  machine.folder.adopt(place.inner, mode, data);
  // Only a lone command is sure to keep the number, because no disk stores it.
  if (struct stat copy{};
      machine.is_lone_command && lstat(machine.folder.real_path(place.inner).c_str(), &copy) == 0)
    machine.folder.find(copy)->original = inode_of_path(place.path);
  machine.project.adopted.insert(place.inner.substr(1));
  machine.note_growth({data.size(), 1});
}

}  // namespace

// A run must not depend on whether Python can write the caches of code that is installed there.
bool is_in_data_folder(const Machine& machine, const std::string& path) {
  return (is_within(path, "/var") || is_within(path, "/run") || is_within(path, "/data")) &&
         path.find("/__pycache__") == path.npos && !machine.has(quirk::read_only_data_folders);
}

bool is_in_project_view(const Machine& machine, const std::string& path) {
  return is_in_data_folder(machine, path) ||
         (is_within(path, kHome) && mount_of(machine.mounts, path) != nullptr);
}

bool shows_project_file(Machine& machine, const Place& place) {
  constexpr int kDeepestResults = 3;
  const mode_t mode = place.status.st_mode;
  if (machine.project.adopted.contains(place.inner.substr(1))) return false;
  if (S_ISREG(mode)) return true;
  if (!S_ISDIR(mode) && !S_ISLNK(mode)) return false;  // such as the socket of a native run
  if (is_in_data_folder(machine, place.path)) return true;
  if (place.path.ends_with("/__pycache__")) return !is_copied_file(machine.mounts, place.path);
  const std::string below = place.path.substr(mount_of(machine.mounts, place.path)->seen.size());
  if (std::count(below.begin(), below.end(), '/') > kDeepestResults) return true;
  const auto [known, is_new] = machine.project.is_results.try_emplace(place.real);
  if (is_new) known->second = is_test_run(place.real) || is_results_folder(place.real);
  return !known->second;
}

Place current_place(Call& call, const Place& opened) {
  if (opened.area != Place::Area::outside || !is_in_project_view(call.machine, opened.path))
    return opened;
  const Place now = locate(call, opened.path);
  const bool is_same_directory = S_ISDIR(opened.status.st_mode) && S_ISDIR(now.status.st_mode);
  return now.area == Place::Area::project || is_same_directory ? now : opened;
}

void adopt(Call& call, Place& place) {
  if (place.error != 0 || !is_in_project_view(call.machine, place.path)) return;
  place = current_place(call, place);
  if (place.area == Place::Area::own && place.exists) return;
  size_t end = place.path.find('/', 1);  // the outermost directory is always the node's own
  while (end != std::string::npos && (end = place.path.find('/', end + 1)) != std::string::npos) {
    adopt_entry(call, locate(call, place.path.substr(0, end)));
  }
  if (place.area != Place::Area::project) return;
  adopt_entry(call, locate(call, place.path));
  const bool has_final_slash = place.has_final_slash;
  place = locate(call, place.path);
  place.has_final_slash = has_final_slash;
}

void adopt_tree(Call& call, Place& place) {
  if (place.error_if_missing() != 0 || !is_in_project_view(call.machine, place.path)) return;
  adopt(call, place);
  if (!S_ISDIR(place.status.st_mode) || place.inner.empty()) return;
  for (const std::string& name : names_in(path_on_host(call.machine.mounts, place.path))) {
    Place entry = locate(call, place.path + '/' + name);
    if (!call.machine.has_ended()) adopt_tree(call, entry);
  }
}

}  // namespace ordain::runner
