#include "tools/programs/clusters/builds/package_cache.h"

#include <cerrno>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <iomanip>
#include <sstream>

#include "sim/base/hash.h"
#include "sim/base/strings.h"
#include "sim/base/text.h"
#include "tools/files/write_repro.h"
#include "tools/process/file_hash.h"
#include "tools/programs/clusters/builds/native_command.h"

namespace ordain::clusters {

const char* fetch_script();  // the build generates it from fetch_packages.sh

namespace {

namespace fs = std::filesystem;

struct PackageRequest {
  std::string source, cache_name;
  std::vector<std::string> packages{};

  uint64_t first_slot() const {
    return hash_of(source + join(packages, " ") + hash_of_file("/etc/os-release"));
  }
  std::vector<std::string> command(const char* verb) const {
    std::vector<std::string> words{"/bin/sh", "-c", fetch_script(), "packages", verb, source};
    words.insert(words.end(), packages.begin(), packages.end());
    return words;
  }
};

// Describes a file by what a faithful copy of the cache keeps. Hashes would cost too much time.
std::string manifest_value(const fs::path& path) {
  std::error_code ignored;
  const fs::file_status status = fs::symlink_status(path, ignored);
  if (!fs::is_regular_file(status)) return fs::is_symlink(status) ? "link" : "";
  const bool is_executable = (status.permissions() & fs::perms::owner_exec) != fs::perms::none;
  return std::to_string(fs::file_size(path, ignored)) + (is_executable ? "x" : "");
}

// Python may rewrite its compiled files during a build, so they are left out.
void write_manifest(const CacheEntry& entry) {
  std::ostringstream lines;
  std::error_code error;
  for (fs::recursive_directory_iterator at(entry.folder(), error), end; at != end;
       at.increment(error)) {
    const std::string value = manifest_value(at->path());
    if (value.empty() || at->path().extension() == ".pyc") continue;
    lines << value << ' ' << at->path().lexically_relative(entry.folder()) << '\n';
  }
  const std::string path = entry.folder() + CacheEntry::kManifest, draft = path + ".new";
  if (!(std::ofstream(draft) << lines.str()).flush()) entry.refuse_writing(std::strerror(errno));
  if (!error) fs::rename(draft, path, error);
  if (error) entry.refuse_writing(error.message());
}

// The output is the script's description, or else the defect, which is empty for a new entry.
// Releases up to 0.9 wrote an empty manifest.
QueryResult check_packages(const CacheEntry& entry, const PackageRequest& request) {
  std::ifstream manifest(entry.folder() + CacheEntry::kManifest);
  if (!manifest) return {};
  for (std::string value, name; manifest >> value >> std::quoted(name);) {
    if (manifest_value(fs::path(entry.folder()) / name) != value) {
      return {false, "the cached file " + name + " is missing or has changed"};
    }
  }
  return run_query(request.command("check"), entry.folder());
}

// Returns the script's description. If the fetch fails, the earlier contents come back, since they
// may be usable in another place.
std::string fetch_into(const CacheEntry& entry, const PackageRequest& request,
                       std::string_view defect) {
  const std::string action = "fetching " + join(request.packages, ", ") + " from " + request.source;
  const std::string reason = defect.empty() ? "" : " again, because " + std::string(defect);
  std::fputs((action + reason + "\n").c_str(), stderr);
  entry.require_lock();
  const std::string earlier = entry.folder() + ".old";
  std::error_code ignored;
  if (!defect.empty()) fs::rename(entry.folder(), earlier, ignored);
  try {
    entry.clear();
    if (run_in_entry(entry, request.command("fetch")) != CommandEnd::succeeded) {
      refuse_with_output(entry, action + " failed");
    }
    const QueryResult result = run_query(request.command("check"), entry.folder());
    if (!result.succeeded) {
      entry.refuse(action + " failed: " + std::string(without_blanks(result.output)));
    }
    write_manifest(entry);
    fs::remove_all(earlier, ignored);
    return result.output;
  } catch (...) {
    fs::remove_all(entry.folder(), ignored);
    fs::rename(earlier, entry.folder(), ignored);
    throw;
  }
}

void apply_description(const std::string& description, ClusterFile& file,
                       const std::vector<Package*>& group) {
  std::istringstream lines(description);
  for (std::string key, value; lines >> key >> std::ws && std::getline(lines, value);) {
    if (key.ends_with("PATH")) file.search_paths[key].push_back(value);
    for (Package* each : group) {
      if (key == "ROOT") each->root = value;
      if (key == each->name) each->prefix = value;
      if (key == each->name + '=') each->version = value;
    }
  }
}

PackageRequest request_for(const std::vector<Package*>& group) {
  PackageRequest out{group.front()->source, "packages/" + safe_file_name(group.front()->name)};
  for (const Package* each : group) out.packages.push_back(each->request);
  return out;
}

}  // namespace

std::string usual_cache_name(const std::vector<Package*>& group) {
  const PackageRequest request = request_for(group);
  return request.cache_name + '-' + hex64(request.first_slot());
}

void fetch_together(ClusterFile& file, const std::vector<Package*>& group) {
  const PackageRequest request = request_for(group);
  for (uint64_t slot = request.first_slot();; ++slot) {
    const CacheEntry entry(file, group.front()->entry, request.cache_name, slot);
    const QueryResult found = check_packages(entry, request);
    if (!found.succeeded && entry.is_leased()) continue;
    apply_description(
        found.succeeded ? found.output : fetch_into(entry, request, without_blanks(found.output)),
        file, group);
    file.cache_leases.push_back(entry.lease());
    return;
  }
}

}  // namespace ordain::clusters
