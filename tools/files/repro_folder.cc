#include "tools/files/repro_folder.h"

#include <algorithm>
#include <filesystem>

#include "sim/base/error.h"
#include "sim/scenario/json_reader.h"
#include "tools/files/read_file.h"
#include "tools/files/write_repro.h"

namespace ordain {

std::vector<std::string> repros_in(const std::string& folder) {
  namespace fs = std::filesystem;
  std::error_code error;
  fs::path path = folder;
  if (fs::is_directory(path / "latest", error)) path /= "latest";
  const bool has_scenario = fs::exists(path / "scenario.json", error);
  const bool is_test =
      fs::exists(path / "results.json", error) || fs::exists(path / "node-logs", error);
  if (fs::exists(path / "engine", error)) return {};
  std::vector<std::string> out;
  for (const fs::directory_entry& entry : fs::directory_iterator(path, error)) {
    const fs::path& file = entry.path();
    if (file.extension() != ".json" || !entry.is_regular_file(error)) continue;
    if (file.stem() == "results" || file.stem() == "scenario") continue;
    if (accompanies_repro(file.string())) continue;
    // A damaged file is an error: skipping it would let --expect-pass miss a failure.
    const Value tree = read_json(read_text_file(file.string(), kMaxFileBytes), file.string());
    if (tree.at_pointer("/repro/engine") != nullptr) out.push_back(file.string());
  }
  std::sort(out.begin(), out.end());
  if (!out.empty() || (has_scenario && !is_test)) return out;
  throw InputError(
      folder,
      Problem{"", "this folder has no repro, and is not a live recording", "",
              has_scenario ? "to repeat its test, give " + (path / "scenario.json").string() +
                                 " to `ordain run`"
                           : "name a repro, or a folder such as ordain-failures or store/latest"});
}

}  // namespace ordain
