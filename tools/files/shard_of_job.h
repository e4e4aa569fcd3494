// Decides which shard of a campaign this process runs, and where its report goes: from the command
// line, or from the launchers that started the process (launchers.h).
#pragma once

#include <string>
#include <vector>

#include "sim/explore/campaign/blocks.h"
#include "tools/files/warnings.h"

namespace ordain {

struct JobShard {
  Shard shard;
  std::vector<std::string> variables;  // that chose it, as NAME=VALUE, outermost first
  std::string report;                  // the file; its folder exists
};

// `text` is "3/8"; or "/8", and the launchers say which of eight; or "", and they say both, or the
// shard is the whole campaign if there are none. `report` is a file or a folder. Throws InputError.
JobShard shard_of_job(const std::string& text, const std::string& report);

// Warns if a launcher has started several processes, for a campaign without shards.
void warn_if_launched_in_parallel(const Warn& warn);

}  // namespace ordain
