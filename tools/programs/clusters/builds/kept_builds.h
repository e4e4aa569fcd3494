// Keeps the results of a project's recent builds, each file under the hash of its contents. Two
// builds of the same sources may differ, as by a date, and a saved run needs the one that it ran.
#pragma once

#include <map>
#include <optional>

#include "tools/programs/clusters/builds/build_inputs.h"

namespace ordain::clusters {

struct Build {
  uint64_t hash = 0;  // of the command and its declared inputs
  BuildInputs inputs{};
  Snapshot sources{};  // of a Procfile's project, as they were copied
  Snapshot files{};    // of the whole folder; those that are no sources are its results
};

// Requires the lock of the build's folder. The functions throw filesystem_error and Interrupted.
class KeptBuilds {
 public:
  explicit KeptBuilds(const std::string& build_folder) : folder_(build_folder + ".kept") {}

  // Adds the build whose files are in `place`, unless it could not be traced.
  void keep(const Build& build, const std::filesystem::path& place) const;
  // Looks for an eligible build that had the current sources, and that made the `recorded` files
  // where the current one did not. Returns its results, among the current files of the project in
  // `project`. `recorded` has hashes by relative path.
  std::optional<Snapshot> select(const Build& current, const std::string& project,
                                 const std::map<std::string, std::string>& recorded,
                                 const std::function<bool(const BuildInputs&)>& is_eligible) const;
  std::filesystem::path path_of(const FileState& result) const;
  // Removes the least recently used builds, if there are too many or they are too large.
  void prune() const;

 private:
  std::vector<std::filesystem::path> records_newest_first() const;

  std::filesystem::path folder_;
};

}  // namespace ordain::clusters
