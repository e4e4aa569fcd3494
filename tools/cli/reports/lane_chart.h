// Draws a run in ASCII: a lane for each server, a time axis and a legend.
#pragma once

#include <string>
#include <vector>

#include "sim/check/summary.h"
#include "sim/explore/record/run_record.h"
#include "tools/cli/terminal.h"

namespace ordain::cli {

// Returns when the chart ends: with a job's last task, or else with the run.
Time chart_end(const RunRecord& record, const std::vector<SummaryBar>& tasks);

// Of more than `most_lanes` servers, draws those whose lanes change most often. Returns "" if
// all lanes are blank.
std::string lane_chart(const RunRecord& record, const std::vector<SummaryBar>& tasks,
                       const Names& names, size_t most_lanes, const Palette& palette);

}  // namespace ordain::cli
