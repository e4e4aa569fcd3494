#include "tools/programs/clusters/builds/kept_builds.h"

#include <algorithm>
#include <fstream>
#include <set>

#include "sim/base/hash.h"
#include "sim/base/text.h"

namespace ordain::clusters {

namespace fs = std::filesystem;

namespace {

// Returns the name to which the snapshot's links lead.
std::string follow_links(const Snapshot& files, fs::path name) {
  constexpr int kMostLinks = 40;
  for (int links = 0; links < kMostLinks; ++links) {
    fs::path next;
    for (const fs::path& part : name) {
      next = (next / part).lexically_normal();
      const FileState& state = state_in(files, next);
      if (state.kind == FileState::Kind::link) next = next.parent_path() / state.contents;
    }
    if (next == name) break;
    name = next;
  }
  return name;
}

Snapshot among_sources(const Snapshot& kept, const Build& current) {
  std::map<std::string, FileState> results(kept.begin(), kept.end());
  for (const auto& entry : current.files) {
    if (has_entry(current.sources, entry.first)) results.insert(entry);
  }
  for (const auto& entry : results) {
    for (fs::path at = entry.first; (at = at.parent_path()).has_filename();)
      results[at] = {FileState::Kind::folder};
  }
  return {results.begin(), results.end()};
}

void mark_as_used(const fs::path& record) {
  fs::last_write_time(record, fs::file_time_type::clock::now());
}

}  // namespace

fs::path KeptBuilds::path_of(const FileState& result) const {
  return folder_ / "files" / result.contents;
}

std::vector<fs::path> KeptBuilds::records_newest_first() const {
  std::multimap<fs::file_time_type, fs::path, std::greater<>> by_time;
  std::error_code ignored;
  for (const auto& each : fs::directory_iterator(folder_ / "records", ignored))
    by_time.emplace(each.last_write_time(), each.path());
  std::vector<fs::path> out;
  out.reserve(by_time.size());
  for (const auto& each : by_time) out.push_back(each.second);
  return out;
}

void KeptBuilds::keep(const Build& build, const fs::path& place) const {
  if (!build.inputs.is_complete()) return;
  for (const char* part : {"files", "records"}) fs::create_directories(folder_ / part);
  Snapshot results;
  std::map<std::string, std::string> hashes;
  SnapshotCursor in_sources(build.sources);
  for (const auto& [name, state] : build.files) {
    if (state.has_contents_of(in_sources.state_of(name))) continue;
    results.emplace_back(name, state);
    hashes[name] = state.contents;
    if (state.kind != FileState::Kind::file || fs::exists(path_of(state))) continue;
    create_from_state(folder_ / "draft", state, place / name);
    fs::rename(folder_ / "draft", path_of(state));
  }
  const std::vector<uint64_t> identity{build.hash, build.inputs.hash_of_sources(), hash_of(hashes)};
  const fs::path record = folder_ / "records" / hex64(hash_of(identity));
  std::ofstream(record) << results << build.hash << '\n' << build.inputs;
  mark_as_used(record);
}

std::optional<Snapshot> KeptBuilds::select(
    const Build& current, const std::string& project,
    const std::map<std::string, std::string>& recorded,
    const std::function<bool(const BuildInputs&)>& is_eligible) const {
  if (recorded.empty()) return std::nullopt;
  const auto is_intact = [&](const auto& result) {
    const FileState& state = result.second;
    if (state.kind != FileState::Kind::file) return true;
    if (state_of_file(path_of(state)).has_contents_of(state)) return true;
    fs::remove(path_of(state));  // so that a later build can replace it
    return false;
  };
  for (const fs::path& record : records_newest_first()) {
    Build kept;
    std::ifstream in(record);
    if (!(in >> kept.files >> kept.hash) || kept.hash != current.hash) continue;
    Snapshot files = among_sources(kept.files, current);
    bool fits = true, is_needed = false;
    for (const auto& [name, hash] : recorded) {
      const std::string target = follow_links(files, name);
      const std::string& contents = state_in(files, target).contents;
      const bool differs =
          contents != state_in(current.files, follow_links(current.files, name)).contents;
      // The user may have edited a file that the build does not use, such as a script.
      fits &= contents == hash || !(differs || has_entry(kept.files, target));
      is_needed |= differs;
    }
    const bool has_new_results =
        std::any_of(current.files.begin(), current.files.end(),
                    [&](const auto& entry) { return !has_entry(files, entry.first); });
    if (fits && is_needed && in >> kept.inputs &&
        kept.inputs.has_sources_of(current.inputs, project, has_new_results) &&
        is_eligible(kept.inputs) && std::all_of(kept.files.begin(), kept.files.end(), is_intact)) {
      mark_as_used(record);
      return files;
    }
  }
  return std::nullopt;
}

// The newest build is free, and the others share its files. The charge for each name also limits
// the time that reading the records takes.
void KeptBuilds::prune() const {
  constexpr uint64_t kLeastBuilds = 3, kMostBuilds = 50, kMostBytes = 1 << 30, kBytesPerName = 4096;
  std::set<std::string> needed;
  uint64_t builds = 0, bytes = 0;
  std::error_code error;
  for (const fs::path& record : records_newest_first()) {
    Snapshot results;
    std::ifstream(record) >> results;
    std::set<std::string> added;
    for (const auto& [name, state] : results) {
      bytes += kBytesPerName;
      if (state.kind != FileState::Kind::file || needed.contains(state.contents)) continue;
      const uintmax_t size = fs::file_size(path_of(state), error);
      if (!error && added.insert(state.contents).second) bytes += size;
    }
    if (++builds == 1) bytes = 0;
    if (builds > kMostBuilds || (builds > kLeastBuilds && bytes > kMostBytes)) {
      fs::remove(record);
    } else {
      needed.merge(added);
    }
  }
  for (const auto& each : fs::directory_iterator(folder_ / "files", error)) {
    if (!needed.contains(each.path().filename())) fs::remove(each.path());
  }
}

}  // namespace ordain::clusters
