// The parts of replay() that its modes share.
#pragma once

#include <ordain/replay.h>

namespace ordain::api {

bool has_same_verdict(const Repro& repro, const RunResult& result);

// Replays a run that crashed or hung its process.
RunOutcome replay_in_worker(const Registry& registry, const PreparedRun& prepared,
                            const Repro& repro, const Control& control);

// Names the saved faults that a run without a violation did not inject. Returns their positions.
std::vector<uint32_t> warn_of_missed_faults(const RunOutcome& run);

// Implements ReplayMode::expect_pass.
ReplayOutcome judge_fix(const Registry& registry, PreparedRun prepared, const Repro& saved,
                        const ReplayOptions& how);

}  // namespace ordain::api
