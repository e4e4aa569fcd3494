// The files that were absent are inputs of a run too, but a repro records only those that it read.
// A cache that a native run leaves is enough to change the schedule.
#pragma once

#include <ordain/replay.h>

#include <string>
#include <vector>

namespace ordain::api {

// Repeats a lone command's replay without the files that only that replay has read. If the saved
// run then recurs, returns the paths, which stay hidden from the registry's later runs. Otherwise
// hides nothing. Requires that this process has replayed the repro.
std::vector<std::string> hide_added_files(const Registry& registry, const Scenario& repro,
                                          const ReplayOptions& options);

}  // namespace ordain::api
