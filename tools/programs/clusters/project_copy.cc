#include "tools/programs/clusters/project_copy.h"

#include "tools/programs/clusters/cache_entry.h"
#include "tools/programs/runner/project_view.h"

namespace ordain::clusters {

namespace fs = std::filesystem;

namespace {

// CMake's folder names the original project, into which a build would then write.
bool is_left_out_of_copy(const fs::path& path) {
  if (fs::is_regular_file(fs::symlink_status(path))) return path.filename() == "CMakeCache.txt";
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

bool is_replaced_by_build(const fs::path& path, const FileState& copied) {
  const FileState state = fs::is_symlink(path)
                              ? FileState{FileState::Kind::link, fs::read_symlink(path)}
                              : state_of_file(path);
  return state.kind != FileState::Kind::missing && !state.has_contents_of(copied);
}

}  // namespace

Snapshot snapshot_of_project(const fs::path& project, const Snapshot& known) {
  constexpr size_t kMostSources = 500'000;
  size_t seen = 0;
  Snapshot out = take_snapshot(project, known, [&](const fs::path& path) {
    if (++seen > kMostSources) {
      throw fs::filesystem_error("", project, std::make_error_code(std::errc::file_too_large));
    }
    return is_left_out_of_copy(path);
  });
  for (auto& [name, state] : out) {
    if (state.kind == FileState::Kind::file) state.mode |= uint32_t(fs::perms::owner_write);
    if (state.kind == FileState::Kind::link)
      state.contents = target_in_copy(project / name, project);
  }
  return out;
}

std::string conflicting_source(const fs::path& copy, const Snapshot& copied, int64_t copied_at,
                               const Snapshot& sources) {
  for (const auto& [name, state] : sources) {
    const FileState& old = state_in(copied, name);
    if (state.has_contents_of(old)) continue;
    const bool is_recent = state.kind == FileState::Kind::file && state.time >= copied_at;
    if ((copied.contains(name) && !is_recent) || is_replaced_by_build(copy / name, old))
      return name;
  }
  return "";
}

Snapshot update_project_copy(const fs::path& project, const fs::path& copy, const Snapshot& copied,
                             Snapshot sources) {
  for (auto old = copied.rbegin(); old != copied.rend(); ++old) {
    if (sources.contains(old->first)) continue;
    // The build may have put a link in place of a folder.
    const fs::path path = copy / old->first;
    if (fs::weakly_canonical(path.parent_path()) ==
        (fs::canonical(copy) / old->first).parent_path())
      fs::remove_all(path);
  }
  std::multimap<int64_t, fs::path> edited;  // by their originals' times
  for (auto& [name, state] : sources) {
    const fs::path path = copy / name;
    const FileState& old = state_in(copied, name);
    const fs::file_status found = fs::symlink_status(path);
    const bool is_edited = !state.has_contents_of(old) || state.time > old.time;
    if (state.kind == FileState::Kind::folder) {
      if (fs::is_directory(found)) continue;
    } else if (state.has_contents_of(old) && fs::exists(found)) {
      // A new mode or time never applies to a file of the build.
      if ((state.mode == old.mode && !is_edited) || is_replaced_by_build(path, old)) continue;
      fs::permissions(path, fs::perms(state.mode));
      if (is_edited) edited.emplace(state.time, path);
      continue;
    }
    create_from_state(path, state, project / name);
    if (state.kind != FileState::Kind::file) continue;
    state.contents = state_of_file(path).contents;  // the user may just have edited the original
    if (is_edited && !copied.empty()) edited.emplace(state.time, path);
  }
  // A source that was edited during the last build is older than the results of its earlier copy.
  for (const auto& each : edited)
    fs::last_write_time(each.second, fs::file_time_type::clock::now());
  return sources;
}

}  // namespace ordain::clusters
