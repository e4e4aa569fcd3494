// Turns servers' log lines into declared facts (tools/docs/facts.md).
//
// The cluster file has the patterns, and the scenario declares the facts. A repro therefore loads
// without the cluster file, and keeps its digest if that file gets further facts.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "protocols/cluster/config.h"
#include "protocols/cluster/unfinished_text.h"
#include "sim/base/error.h"
#include "sim/core/fact.h"

namespace ordain {
struct Additions;
struct ClusterPlan;
}  // namespace ordain

namespace ordain::cluster {

// Returns whether the line contains the text, with or without its colour codes.
bool line_contains(const std::string& line, const std::string& text, const HostConfig& config);

// Reads the log of one start of a server.
class LogReader {
 public:
  // Returns the line's facts. Throws NodeError for a forbidden line, and NodeUndecided if a pattern
  // is too slow or a field does not fit its type.
  // `excuse` is given a forbidden line, and returns whether the run goes on.
  std::vector<Fact> read(const std::string& line, const ServerLayout& server,
                         const HostConfig& config,
                         const std::function<bool(const std::string&)>& excuse = {});
  // Returns how the verdict depends on a line that has no newline yet.
  UnfinishedText::Kind preview(const std::string& line, const ServerLayout& server,
                               const HostConfig& config) const;

 private:
  int64_t steps_ = kSearchSteps;  // each line adds some, so the work is linear in the log's size
};

// Returns the scenario's facts, each with a probe, its invariants and its rules for leaders.
Additions log_additions(const ClusterPlan& plan, const Layout& layout);

// Returns a problem for each of the scenario's facts that no pattern gives.
std::vector<Problem> check_log_facts(const ClusterPlan& plan, const Layout& layout);

}  // namespace ordain::cluster
