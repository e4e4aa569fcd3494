// The folder in which the shards of a campaign keep their reports (`fuzz --report`, `merge`).
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include "sim/explore/campaign/blocks.h"
#include "tools/files/launchers.h"

namespace ordain {

// Creates the folder and returns the path of the shard's report in it. Throws InputError.
std::string report_in_folder(const std::string& folder, const Shard& shard);

// If `report` is a shard's report in a folder and does not exist yet, returns that of another shard
// of as many. Otherwise returns "".
std::string peer_report_of(const std::string& report);
// Returns a name that a report in a folder shares with its peers, or "" for any other report.
std::string shard_group_of(const std::string& report);

// Returns the numbers of shards of the campaigns that have reports in the folder.
std::set<uint64_t> shard_counts_in(const std::string& folder);

// A task that is submitted again alone cannot see how its array was numbered, so the folder
// remembers an unusual numbering. It does so in the name of an empty hidden file, which all tasks
// can create at the same time. Saving nothing forgets the numbering.
void save_numbering(const std::string& folder, uint64_t shards,
                    const std::optional<Numbering>& numbering);
std::optional<Numbering> saved_numbering(const std::string& folder, uint64_t shards);

// Returns the shard reports among `paths` and below them, recognised by their contents. Throws
// InputError for a missing path, and if there is no report.
std::vector<std::string> find_shard_reports(const std::vector<std::string>& paths);

}  // namespace ordain
