#include "tools/files/repro_folder.h"

#include <filesystem>
#include <set>

#include "sim/base/error.h"
#include "sim/scenario/json_reader.h"
#include "tools/files/read_file.h"
#include "tools/files/sorted_entries.h"
#include "tools/files/write_repro.h"

namespace ordain {
namespace {

namespace fs = std::filesystem;

// Throws InputError for a damaged file: skipping it would let --expect-pass miss a failure. A
// subfolder may hold a program's own files, so there it must look like a scenario.
bool is_repro_file(const fs::path& file, bool is_in_subfolder) {
  const std::string path = file.string();
  std::error_code error;
  if (!path.ends_with(".json") && !path.ends_with(".json.gz")) return false;
  if (file.stem() == "results" || file.stem() == "scenario") return false;
  if (!fs::is_regular_file(file, error) || accompanies_repro(path)) return false;
  std::string text;
  try {
    text = read_text_file(path, kMaxFileBytes);
    return read_json(text, path).at_pointer("/repro/engine") != nullptr;
  } catch (const InputError&) {
    if (!is_in_subfolder || text.find(R"("protocol":)") != text.npos) throw;
    return false;
  }
}

fs::path latest_in(const fs::path& folder) {
  std::error_code error;
  return fs::is_directory(folder / "latest", error) ? folder / "latest" : folder;
}

// `seen` has the folders so far, because links may lead to one again.
void add_repros(const fs::path& folder, std::set<fs::path>& seen, std::vector<std::string>& out) {
  std::error_code error;
  const bool is_subfolder = !seen.empty();
  if (!seen.insert(fs::canonical(folder, error)).second) return;
  for (const fs::path& entry : sorted_entries(folder)) {
    if (is_repro_file(entry, is_subfolder)) out.push_back(entry.string());
    if (fs::is_directory(entry, error) && !entry.filename().string().starts_with('.'))
      add_repros(latest_in(entry), seen, out);
  }
}

}  // namespace

std::vector<std::string> repros_in(const std::string& folder) {
  std::error_code error;
  const fs::path path = latest_in(folder);
  const bool has_scenario = fs::exists(path / "scenario.json", error);
  const bool is_test =
      fs::exists(path / "results.json", error) || fs::exists(path / "node-logs", error);
  if (fs::exists(path / "engine", error)) return {};
  std::vector<std::string> out;
  std::set<fs::path> seen;
  add_repros(path, seen, out);
  if (!out.empty() || (has_scenario && !is_test)) return out;
  throw InputError(
      folder,
      Problem{"", "this folder has no repro, and is not a live recording", "",
              has_scenario ? "to repeat its test, give " + (path / "scenario.json").string() +
                                 " to `ordain run`"
                           : "name a repro, or a folder such as ordain-failures or store/latest"});
}

}  // namespace ordain
