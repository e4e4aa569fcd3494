#include "tools/programs/clusters/folder_mirror.h"

#include <algorithm>
#include <fstream>

namespace ordain::clusters {

namespace fs = std::filesystem;

bool update_mirror(const CacheEntry& mirror, const Snapshot& wanted,
                   const std::function<fs::path(const std::string&)>& original_of) {
  const fs::path folder = mirror.folder(), saved = mirror.folder() + ".state";
  fs::create_directory(folder);
  Snapshot found;
  std::ifstream(saved) >> found;
  found = take_snapshot(folder, found);
  std::ofstream(saved) << found;
  const auto is_current = [&](const auto& entry) {
    return state_in(found, entry.first).is_same_as(entry.second);
  };
  if (mirror.is_leased()) {
    return found.size() == wanted.size() && std::all_of(wanted.begin(), wanted.end(), is_current);
  }
  for (const auto& entry : found) {
    if (!wanted.contains(entry.first)) fs::remove_all(folder / entry.first);
  }
  for (const auto& entry : wanted) {
    if (is_current(entry)) continue;
    create_from_state(folder / entry.first, entry.second, original_of(entry.first));
  }
  return true;
}

}  // namespace ordain::clusters
