// The rules behind history_verdict.h. Those that take a judgement restate the checker's verdict in
// the terms of a run.
#pragma once

#include "sim/check/verdict/check_judgement.h"
#include "sim/check/verdict/history_verdict.h"

namespace ordain::check::verdict {

// For Maelstrom's workloads. They require History::servers.
Ruling workload_availability(const History& history, const TestPlan& plan);
Ruling workload_consistency(const Judgement& judged, const TestPlan& plan);
// Checks that distinct ids come from one counter, which each request increments at most once.
Ruling counted_ids(const History& history);

// For the clients of a cluster file.
Ruling cluster_consistency(const Judgement& judged);

}  // namespace ordain::check::verdict
