// Collects the findings on a cluster's set-up from the events of one run.
#pragma once

#include <ordain/fuzz.h>
#include <ordain/run.h>

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tools/programs/server_errors.h"
#include "tools/programs/setup_findings.h"

namespace ordain::programs {

// Finds the first exception of each type in a log. An exception without a stack counts only if
// there is no other, because an ordinary line may contain the word "Error" too.
class LoggedExceptions {
 public:
  void take(const std::string& line);
  // Returns the first few, in their order.
  std::vector<std::string> texts() const;

 private:
  void add(std::string text);

  std::vector<std::string> with_stack_;
  std::string first_error_, last_error_;  // `last_error_` is empty unless it was the last line
  bool is_in_traceback_ = false;
};

class SetupObserver {
 public:
  void take(const TraceEvent& event, const Names& names);
  // Returns no nodes if the run has passed, or if a fault may explain its result. The run needs
  // RunOptions::keep_folders.
  SetupFindings finish(const api::RunOutcome& run, const api::SavedFailure& saved) const;

 private:
  std::map<NodeId, LoggedExceptions> exceptions_;
  std::set<std::pair<NodeId, NodeId>> data_links_;
  ServerErrors errors_;
  bool has_success_ = false;  // before the final reads
  bool has_fault_ = false;
};

}  // namespace ordain::programs
