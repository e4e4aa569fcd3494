#include "tools/files/repro_folder.h"

#include <algorithm>
#include <filesystem>

#include "sim/base/error.h"
#include "sim/base/text.h"
#include "sim/scenario/json_reader.h"
#include "tools/files/read_file.h"
#include "tools/files/sorted_entries.h"
#include "tools/files/warning_sink.h"
#include "tools/files/write_repro.h"

namespace ordain {
namespace {

// Throws InputError for a damaged file: skipping it would let --expect-pass miss a failure.
bool is_repro_file(const std::filesystem::path& file) {
  const std::string path = file.string();
  std::error_code error;
  if (!path.ends_with(".json") && !path.ends_with(".json.gz")) return false;
  if (file.stem() == "results" || file.stem() == "scenario") return false;
  if (!std::filesystem::is_regular_file(file, error) || accompanies_repro(path)) return false;
  const Value tree = read_json(read_text_file(path, kMaxFileBytes), path);
  return tree.at_pointer("/repro/engine") != nullptr;
}

// A subfolder may hold any files, so one that cannot be read is no error.
bool holds_a_repro(const std::filesystem::path& subfolder) {
  return std::ranges::any_of(sorted_entries(subfolder), [](const std::filesystem::path& file) {
    try {
      return is_repro_file(file);
    } catch (const InputError&) {
      return false;
    }
  });
}

}  // namespace

std::vector<std::string> repros_in(const std::string& folder) {
  namespace fs = std::filesystem;
  std::error_code error;
  fs::path path = folder;
  if (fs::is_directory(path / "latest", error)) path /= "latest";
  const bool has_scenario = fs::exists(path / "scenario.json", error);
  const bool is_test =
      fs::exists(path / "results.json", error) || fs::exists(path / "node-logs", error);
  if (fs::exists(path / "engine", error)) return {};
  std::vector<std::string> out, omitted;
  for (const fs::path& entry : sorted_entries(path)) {
    if (is_repro_file(entry)) out.push_back(entry.string());
    if (holds_a_repro(entry)) omitted.push_back(entry.string());
  }
  if (!omitted.empty())
    report_warnings({{"the repros in these subfolders are not replayed: " + join(omitted, ", ")}});
  if (!out.empty() || (has_scenario && !is_test)) return out;
  throw InputError(
      folder,
      Problem{"", "this folder has no repro, and is not a live recording", "",
              has_scenario ? "to repeat its test, give " + (path / "scenario.json").string() +
                                 " to `ordain run`"
                           : "name a repro, or a folder such as ordain-failures or store/latest"});
}

}  // namespace ordain
