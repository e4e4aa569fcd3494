// The resume file of a campaign. Its one record is a checkpoint, which each later one replaces.
//
// For each scenario, a checkpoint has two blocks as a shard reports them: the sum of all runs, and
// that of the open block. It also has what the strategy was told in the open block. Up to engine
// 0.14, the file had a record for each run instead.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "sim/explore/campaign/record_file.h"
#include "sim/explore/campaign/scenario_track.h"

namespace ordain {

// Restores the tracks and the program's hashes, and passes each run of an older file to `take_run`.
// Throws InputError.
std::unique_ptr<RecordFile> open_resume_file(
    const std::string& path, const std::string& head, std::vector<ScenarioTrack>& tracks,
    ProgramHashes& hashes, const std::function<void(ScenarioTrack&, RunSummary&)>& take_run);

std::string encode_checkpoint(const std::vector<ScenarioTrack>& tracks,
                              const ProgramHashes& hashes);
std::string encode_track(const ScenarioTrack& track);  // its part of a checkpoint

// Takes either kind of record. Throws std::out_of_range.
ProgramHashes hashes_in_resume_record(const std::string& record, std::string_view file_engine);

}  // namespace ordain
