#include "tools/files/scenario_files.h"

#include <algorithm>
#include <filesystem>

#include "sim/platform/platform.h"
#include "tools/files/data_folder.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

const char kSchema[] = "scenario.schema.json";
const char kBundledMarker[] = "raft/swarm_all.json";

std::string scenarios_near_program(const char* marker) {
  std::error_code error;
  fs::path at = fs::path(platform::own_executable()).parent_path();
  for (; !at.empty(); at = at.parent_path()) {
    for (const fs::path& folder : {at / "scenarios", at / "share/ordain/scenarios"}) {
      if (fs::exists(folder / marker, error)) return folder.string();
    }
    if (at == at.parent_path()) break;
  }
  return {};
}

std::string scenarios_folder_with(const char* marker) {
  std::error_code error;
  if (fs::exists(fs::path("scenarios") / marker, error)) return "scenarios";
  return scenarios_near_program(marker);
}

std::string scenarios_of_library() {
  if (data_folder().empty()) return {};
  std::error_code error;
  for (const char* place : {"/scenarios", "/../scenarios"}) {
    const fs::path folder = fs::path(data_folder() + place).lexically_normal();
    if (fs::exists(folder / kBundledMarker, error)) return folder.string();
  }
  return {};
}

}  // namespace

std::string scenarios_folder() { return scenarios_folder_with(kSchema); }

std::string bundled_folder() {
  const std::string folder = scenarios_of_library();
  return folder.empty() ? scenarios_folder_with(kBundledMarker) : folder;
}

std::string installation_folder() {
  std::string found = scenarios_of_library();
  if (found.empty()) found = scenarios_near_program(kBundledMarker);
  std::error_code error;
  const fs::path folder = fs::canonical(found, error);
  return folder.string().ends_with("/share/ordain/scenarios") ? folder.parent_path() : folder;
}

std::string project_scenarios_folder() { return scenarios_folder_with("swarm.json"); }

std::string shipped_file(const std::string& path) {
  std::error_code error;
  const std::string folder = scenarios_folder();
  if (folder.empty() || !path.starts_with("scenarios/") || fs::exists(path, error)) return path;
  const fs::path shipped = fs::path(folder).parent_path() / path;
  return fs::exists(shipped, error) ? shipped.string() : path;
}

std::vector<std::string> scenario_files() { return scenario_files_in(scenarios_folder()); }

std::vector<std::string> scenario_files_in(const std::string& folder) {
  std::vector<std::string> out;
  if (folder.empty()) return out;
  std::error_code error;
  fs::recursive_directory_iterator entry(folder, error);
  for (; !error && entry != fs::recursive_directory_iterator(); entry.increment(error)) {
    const fs::path& path = entry->path();
    if (path.filename() == "node-files") entry.disable_recursion_pending();  // a tested program's
    if (is_replaced_folder(path.filename())) entry.disable_recursion_pending();
    const bool schema = path.filename().string().ends_with(".schema.json");
    if (entry->is_regular_file() && path.extension() == ".json" && !schema) {
      out.push_back(path.string());
    }
  }
  std::sort(out.begin(), out.end());
  return out;
}

std::string scenario_called(const std::string& name) {
  const fs::path wanted = fs::path(name).lexically_normal().replace_extension();
  std::string out;
  for (const std::string& path : scenario_files()) {
    if (fs::path(path).stem() != wanted.filename()) continue;
    const std::string whole = fs::path(path).replace_extension().string();
    if (whole.ends_with("/" + wanted.string())) return path;
    if (out.empty()) out = path;
  }
  return out;
}

}  // namespace ordain
