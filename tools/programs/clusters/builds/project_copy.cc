#include "tools/programs/clusters/builds/project_copy.h"

#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <map>

#include "tools/programs/clusters/builds/cache_entry.h"
#include "tools/programs/runner/test_results.h"

namespace ordain::clusters {

namespace fs = std::filesystem;

namespace {

// CMake's folder names the original project, into which a build would then write.
bool is_left_out_of_copy(const std::string& path, FileState::Kind kind, const std::string& cache) {
  if (kind == FileState::Kind::file) return path.ends_with("/CMakeCache.txt");
  if (kind == FileState::Kind::link && runner::is_results_folder(path)) return true;
  const auto has = [&](const char* name) { return access((path + name).c_str(), F_OK) == 0; };
  return path.ends_with("/.git") || path == cache || runner::is_test_run(path) ||
         (has("/CMakeCache.txt") && !has("/CMakeLists.txt"));
}

// A link into the project must lead into the copy, and any other to its old target.
fs::path target_in_copy(const fs::path& link, const fs::path& project) {
  const fs::path target = (link.parent_path() / fs::read_symlink(link)).lexically_normal();
  const bool is_outside = *target.lexically_relative(project).begin() == "..";
  return is_outside ? target : target.lexically_relative(link.parent_path());
}

bool is_binary(const fs::path& path) {
  std::string start(8, ' ');
  if (fs::is_regular_file(fs::symlink_status(path)))
    std::ifstream(path, std::ios::binary).read(start.data(), std::ssize(start));
  return start.starts_with("\177ELF") || start == "!<arch>\n";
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
  const std::string cache = fs::weakly_canonical(cache_folder());
  std::set<fs::path> around_omitted;  // only these folders can consist of results
  Snapshot out = take_snapshot(project, known, [&](const std::string& path, FileState::Kind kind) {
    if (++seen > kMostSources) {
      throw fs::filesystem_error("", project, std::make_error_code(std::errc::file_too_large));
    }
    if (!is_left_out_of_copy(path, kind, cache)) return false;
    const fs::path parent = fs::path(path).parent_path();
    around_omitted.insert({parent, parent.parent_path()});
    return true;
  });
  std::set<std::string> results;
  for (const fs::path& folder : around_omitted) {
    if (runner::is_results_folder(folder)) results.insert(folder.lexically_relative(project));
  }
  std::erase_if(out, [&](const auto& entry) { return results.contains(entry.first); });
  for (auto& [name, state] : out) {
    if (state.kind == FileState::Kind::file) state.mode |= uint32_t(fs::perms::owner_write);
    if (state.kind == FileState::Kind::link)
      state.contents = target_in_copy(project / name, project);
  }
  return out;
}

Snapshot snapshot_of_copy(const fs::path& copy, const fs::path& project, const Snapshot& known) {
  const std::string repository = fs::is_directory(project / ".git") ? copy / ".git" : "";
  Snapshot out = take_snapshot(
      copy, known, [&](const std::string& path, FileState::Kind) { return path == repository; });
  for (auto& [name, state] : out) {
    if (state.kind != FileState::Kind::link) continue;
    // The nodes' copy has no surroundings, into which a relative link could lead.
    const fs::path target = target_in_copy(copy / name, copy);
    if (target.is_absolute() && !state.contents.starts_with('/')) state.contents = target;
  }
  return out;
}

std::set<std::string> changed_sources(const fs::path& project, const Snapshot& before) {
  const Snapshot after = snapshot_of_project(project, before);
  std::set<std::string> out;
  for (const auto& [name, state] : after) {
    if (!state.is_same_as(state_in(before, name))) out.insert(project / name);
  }
  for (const auto& entry : before) {
    if (!has_entry(after, entry.first)) out.insert(project / entry.first);
  }
  return out;
}

std::string conflicting_source(const fs::path& copy, const Snapshot& copied,
                               const BuildInputs& last, const Snapshot& sources) {
  SnapshotCursor in_copied(copied);
  for (const auto& [name, state] : sources) {
    const FileState& old = in_copied.state_of(name);
    if (state.has_contents_of(old)) continue;
    // The trace shows whether the build remakes a binary, or else reads it again.
    if (state.kind == FileState::Kind::file && is_binary(copy / name)) {
      if (last.is_complete()) continue;
      return name;
    }
    const bool is_recent = state.kind == FileState::Kind::file && state.time >= last.start_time();
    if ((has_entry(copied, name) && !is_recent) || is_replaced_by_build(copy / name, old))
      return name;
  }
  return "";
}

Snapshot update_project_copy(const fs::path& project, const fs::path& copy, const Snapshot& copied,
                             const Snapshot& built, Snapshot sources) {
  SnapshotCursor in_sources(sources);
  for (const auto& [name, old] : copied) {
    if (in_sources.state_of(name).kind != FileState::Kind::missing) continue;
    // The build may have put a link in place of a folder.
    const fs::path path = copy / name;
    if (fs::weakly_canonical(path.parent_path()) == (fs::canonical(copy) / name).parent_path())
      fs::remove_all(path);
  }
  SnapshotCursor in_copied(copied), in_built(built);
  std::multimap<int64_t, fs::path> edited;  // by their originals' times
  for (auto& [name, state] : sources) {
    const FileState& old = in_copied.state_of(name);
    const bool is_unchanged =
        state.kind == FileState::Kind::file && state.is_same_as(old) && state.time <= old.time;
    if (is_unchanged && in_built.state_of(name).kind != FileState::Kind::missing) continue;
    const fs::path path = copy / name;
    const fs::file_status found = fs::symlink_status(path);
    const bool is_edited = !state.has_contents_of(old) || state.time > old.time;
    if (state.kind == FileState::Kind::folder) {
      if (fs::is_directory(found)) continue;
    } else if (state.has_contents_of(old) && fs::exists(found)) {
      // A new mode or time never applies to a file of the build.
      if ((state.mode == old.mode && !is_edited) || is_replaced_by_build(path, old)) continue;
      fs::permissions(path, fs::perms(state.mode));
      if (is_edited && !is_binary(path)) edited.emplace(state.time, path);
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

bool backdate_binaries(const fs::path& copy, const Snapshot& copied, const Snapshot& sources) {
  int64_t oldest = file_time_now();
  std::vector<fs::path> binaries;
  SnapshotCursor in_copied(copied);
  for (const auto& [name, state] : sources) {
    if (state.kind != FileState::Kind::file) continue;
    oldest = std::min(oldest, state.time);
    if (!state.has_contents_of(in_copied.state_of(name)) && is_binary(copy / name))
      binaries.push_back(copy / name);
  }
  const fs::file_time_type time(fs::file_time_type::duration{oldest});
  for (const fs::path& each : binaries) fs::last_write_time(each, time - std::chrono::seconds(1));
  return !binaries.empty();
}

}  // namespace ordain::clusters
