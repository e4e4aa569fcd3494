#include "tools/programs/clusters/builds/folder_mirror.h"

#include <fstream>

namespace ordain::clusters {

namespace fs = std::filesystem;

bool update_mirror(const CacheEntry& mirror, const Snapshot& wanted,
                   const std::function<fs::path(const std::string&)>& original_of) {
  const fs::path folder = mirror.folder(), saved = mirror.folder() + ".state";
  fs::create_directory(folder);
  Snapshot known;
  std::ifstream(saved) >> known;
  const Snapshot found = take_snapshot(folder, known);
  if (found != known) std::ofstream(saved) << found;
  if (has_same_files(found, wanted)) return true;
  if (mirror.is_leased()) return false;
  SnapshotCursor in_found(found);
  for (const auto& entry : found) {
    if (!has_entry(wanted, entry.first)) fs::remove_all(folder / entry.first);
  }
  for (const auto& entry : wanted) {
    if (in_found.state_of(entry.first).is_same_as(entry.second)) continue;
    create_from_state(folder / entry.first, entry.second, original_of(entry.first));
  }
  return true;
}

}  // namespace ordain::clusters
