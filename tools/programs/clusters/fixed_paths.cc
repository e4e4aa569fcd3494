#include "tools/programs/clusters/fixed_paths.h"

#include <algorithm>
#include <filesystem>

#include "sim/base/strings.h"

namespace ordain::clusters {
namespace {

std::string canonical_folder(const std::string& path) {
  std::error_code error;
  const std::string out = std::filesystem::canonical(path, error).string();
  return error ? path : out == "/" ? "" : out;
}

std::string folder_above(const std::string& path) { return path.substr(0, path.rfind('/')); }

runner::Mount mount_of_checkout(const std::string& seen, const std::string& real) {
  const bool is_shared = is_listed(real, {"", "/tmp", "/usr"});
  return {seen, real, is_shared, !is_shared};
}

// Returns the outermost repository above or at the project, or else the outermost folder. Neither
// is a folder whose other entries are unrelated and come and go.
std::string top_of_project(const std::string& project) {
  std::string outermost;
  for (size_t end = 0; end != std::string::npos;) {
    end = project.find('/', end + 1);
    std::string folder = project.substr(0, end);
    if (is_listed(folder,
                  {"/tmp", "/usr", "/var", "/var/tmp", "/run", "/data", "/dev", "/dev/shm"}))
      continue;
    if (std::error_code ignored; std::filesystem::exists(folder + "/.git", ignored)) return folder;
    if (outermost.empty()) outermost = folder;
  }
  return outermost.empty() ? project : outermost;
}

std::string own_folder_in_node(const std::string& project) {
  return project.substr(top_of_project(project).rfind('/'));
}

// A test may read ../testdata, or search its own path for a folder's name, so a lone command gets
// the folders above its project too. Those above a repository differ between its clones. A repro's
// folders keep their saved names.
void mount_with_parents(ClusterFile& file) {
  const std::string top = top_of_project(file.project), own = own_folder_in_node(file.project);
  std::string seen = file.saved_folder.empty() ? own : file.saved_folder, real = file.project;
  file.mounts = {{runner::kHome + seen, canonical_folder(file.folder), false, true}};
  file.folder = file.build_folder = runner::kHome + seen;
  if (seen == own) {
    if (top != real)
      file.mounts.push_back({runner::kHome + top.substr(top.rfind('/')), top, false, true});
    return;
  }
  while (!(seen = folder_above(seen)).empty()) {
    real = folder_above(real);
    file.mounts.push_back({runner::kHome + seen, real, real.size() < top.size(), true});
  }
}

// A package's name is public, so a value that is part of one is no secret.
bool selects_package(const ClusterFile& file, const std::string& name, const std::string& value) {
  const auto uses_name = [&](Template entry) {
    std::erase(entry.text, ' ');
    return entry.text.find("{{" + name + "}}") != std::string::npos;
  };
  return std::any_of(file.packages.begin(), file.packages.end(), [&](const Package& package) {
    const std::string text = package.source + ':' + package.request + " as " + package.alias;
    return uses_name(package.entry) && text.find(value) != text.npos;
  });
}

}  // namespace

ClusterFile with_fixed_paths(ClusterFile file) {
  runner::Mounts& mounts = file.mounts;
  const char* seen = file.has_procfile_rules ? runner::kHome : kProjectInNode;
  mounts = {mount_of_checkout(seen, canonical_folder(file.folder))};
  file.folder = seen;
  while (!folder_above(mounts.back().seen).empty()) {
    mounts.push_back({folder_above(mounts.back().seen), folder_above(mounts.back().real), true});
  }
  if (file.project.size() > 1) {
    file.folder = mounts.front().real;
    mount_with_parents(file);
  } else if (file.has_procfile_rules) {
    mounts.front() = {seen, mounts.front().real, false, true};
    file.build_folder = seen;
    if (!file.folder_above_build.empty())
      mounts.push_back({file.folder + "/..", canonical_folder(file.folder_above_build), true});
  } else if (!file.build_folder.empty()) {
    mounts.push_back(mount_of_checkout("/ordain-build", canonical_folder(file.build_folder)));
    file.build_folder = mounts.back().seen;
  }
  const auto relocate = [&](std::string& folder) {
    folder = runner::path_in_node(mounts, canonical_folder(folder));
  };
  for (Package& package : file.packages) {
    if (package.root.empty()) continue;
    mounts.push_back({"/ordain-package-" + package.alias, canonical_folder(package.root)});
    relocate(package.prefix);
  }
  for (auto& [name, folders] : file.search_paths) {
    std::for_each(folders.begin(), folders.end(), relocate);
  }
  return file;
}

runner::Mounts mounts_for(const ClusterFile& file, const std::string& program) {
  runner::Mounts out = file.mounts;
  const std::string path = std::filesystem::path(program).lexically_normal().string();
  const runner::Mount* above = runner::mount_of(out, path);
  if (above == nullptr || !above->is_shared) return out;
  const std::string entry = path.substr(0, path.find('/', above->seen.size() + 1));
  out.push_back(mount_of_checkout(entry, runner::path_on_host(out, entry)));
  return out;
}

ProgramSelection selection_of(const ClusterFile& file) {
  ProgramSelection out;
  for (const Package& package : file.packages) {
    if (!package.version.empty()) out.versions[package.alias] = package.version;
    if (!package.root.empty()) out.package_folders.push_back(canonical_folder(package.root));
  }
  for (const auto& [name, value] : file.variables) {
    const bool is_choice = file.choices.contains(name) && !file.choices.at(name).empty();
    if (is_choice || value.empty() || selects_package(file, name, value))
      out.variables[name] = value;
  }
  if (file.project.size() > 1)
    out.folder = file.saved_folder.empty() ? own_folder_in_node(file.project) : file.saved_folder;
  out.unkeyed_hashes = file.unkeyed_hashes;
  return out;
}

}  // namespace ordain::clusters
