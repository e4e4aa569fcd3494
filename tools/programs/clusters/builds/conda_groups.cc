#include "tools/programs/clusters/builds/conda_groups.h"

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <set>
#include <sstream>

#include "sim/scenario/json_reader.h"
#include "tools/programs/clusters/builds/package_cache.h"

namespace ordain::clusters {
namespace {

struct CondaRecord {
  bool is_known = false, has_programs = false;
  std::set<std::string> dependencies{};
};

// Reads conda-meta/NAME-VERSION-BUILD.json.
CondaRecord conda_record_of(const Package& package) {
  std::ostringstream text;
  std::error_code ignored;
  for (const auto& each :
       std::filesystem::directory_iterator(package.root + "/conda-meta", ignored)) {
    if (each.path().filename().string().starts_with(package.name + '-' + package.version + '-'))
      text << std::ifstream(each.path()).rdbuf();
  }
  Value tree;
  try {
    tree = read_json(text.str(), package.name);
  } catch (const InputError&) {
    return {};
  }
  CondaRecord out{true};
  if (const Value* files = tree.find("files")) {
    for (const Value& each : files->items)
      out.has_programs |= each.text.starts_with("bin/") || each.text.starts_with("sbin/");
  }
  if (const Value* depends = tree.find("depends")) {
    for (const Value& each : depends->items)
      out.dependencies.insert(each.text.substr(0, each.text.find_first_of(" <=>")));
  }
  return out;
}

// Returns the packages that may need their common environment: a module of Python, and a program
// together with its plugins or modules.
std::set<std::string> tied_packages(const std::map<std::string, CondaRecord>& records) {
  std::set<std::string> out;
  for (const auto& [name, record] : records) {
    if (!record.is_known) out.insert(name);
    for (const std::string& other : record.dependencies) {
      if (other == "python" || (records.contains(other) && records.at(other).has_programs))
        out.insert({name, other});
    }
  }
  return out;
}

std::vector<uint64_t> numbers_of_version(std::string version) {
  std::replace_if(
      version.begin(), version.end(), [](char c) { return c < '0' || c > '9'; }, ' ');
  std::vector<uint64_t> out;
  std::istringstream in(version);
  for (uint64_t number = 0; in >> number;) out.push_back(number);
  return out;
}

// Returns "" if the package cannot be fetched alone, as without a network.
std::string version_when_alone(ClusterFile file, Package package) {
  try {
    fetch_together(file, {&package});
    return package.version;
  } catch (const InputError&) {
    return "";
  }
}

// Takes packages that have been fetched together. Warns if they must stay so at a lower version.
bool are_better_apart(const ClusterFile& file, const std::vector<Package*>& group) {
  std::map<std::string, CondaRecord> records;
  for (const Package* each : group) records[each->name] = conda_record_of(*each);
  const std::set<std::string> tied = tied_packages(records);
  for (const Package* each : group) {
    const bool is_exact = each->request.ends_with('=' + each->version);
    if (is_exact || tied.contains(each->name) || !records.at(each->name).has_programs) continue;
    const std::string alone = version_when_alone(file, *each);
    if (numbers_of_version(alone) <= numbers_of_version(each->version)) continue;
    if (tied.empty()) return true;
    file.warn({"the other packages of conda-forge lower " + each->name + " from " + alone + " to " +
               each->version +
               "; name the version that you want, or separate it with \" as NAME\""});
  }
  return false;
}

}  // namespace

void fetch_conda_group(ClusterFile& file, const std::vector<Package*>& group,
                       const SavedProgram& saved) {
  const auto was_used = [&](const std::vector<Package*>& packages) {
    const std::string folder = '/' + usual_cache_name(packages) + '/';
    return std::any_of(saved.files.begin(), saved.files.end(), [&](const auto& entry) {
      return entry.first.find(folder) != std::string::npos;
    });
  };
  const auto was_alone = [&](Package* package) { return was_used({package}); };
  const auto has_saved_version = [&](const Package* package) {
    const auto found = saved.versions.find(package->alias);
    return found != saved.versions.end() && found->second == package->version;
  };
  const auto fetch_apart = [&, search_paths = file.search_paths] {
    file.search_paths = search_paths;
    for (Package* each : group) fetch_together(file, {each});
  };
  if (!was_used(group) && std::any_of(group.begin(), group.end(), was_alone)) return fetch_apart();
  try {
    fetch_together(file, group);
  } catch (const InputError&) {
    fetch_apart();
    return file.warn(
        {"the packages of conda-forge could not be fetched together, so each has its own "
         "environment and cannot use the others' libraries; choose versions that fit, or separate "
         "a package with \" as NAME\""});
  }
  // The folders of another operating system have other names.
  if (was_used(group) || std::all_of(group.begin(), group.end(), has_saved_version)) return;
  if (are_better_apart(file, group)) fetch_apart();
}

}  // namespace ordain::clusters
