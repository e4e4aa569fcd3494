// The rules behind history_verdict.h. Those that take a judgement restate the checker's verdict in
// the terms of a run.
#pragma once

#include "sim/check/verdict/check_judgement.h"
#include "sim/check/verdict/history_verdict.h"

namespace ordain::check::verdict {

// For Maelstrom's workloads (workload_rules.cc). They require History::servers.
Ruling workload_progress(const History& history, const TestPlan& plan);
Ruling workload_availability(const History& history, const TestPlan& plan);
Ruling workload_consistency(const Judgement& judged, const TestPlan& plan);

// For the clients of a cluster file (cluster_rules.cc).
Ruling cluster_progress(const History& history);
Ruling cluster_consistency(const Judgement& judged);

}  // namespace ordain::check::verdict
