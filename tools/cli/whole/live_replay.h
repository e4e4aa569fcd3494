// `ordain replay FOLDER`: what the nodes of a run for real were given, given to fresh ones
// (tools/live/tape.h).
#pragma once

#include <string>

#include "sim/scenario/scenario.h"
#include "tools/cli/job.h"
#include "tools/cli/node_state.h"
#include "tools/cli/options.h"
#include "tools/live/recording.h"

namespace ordain::cli {

using live::save_for_replay;
using LiveReplayOptions = live::RecordingOptions;

// A node's state at its N-th input; without one, whether every node finds the same state at each.
// Throws InputError where one does not, unless an older engine made the recording: then it reports
// the difference and shows the recorded inputs.
Report replay_live(const Job& job, const std::string& folder, const StateOptions& state,
                   const LiveReplayOptions& options = {});

}  // namespace ordain::cli
