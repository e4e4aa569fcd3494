// Finds the messages that a stuck server keeps sending and receiving after the faults have ended.
#pragma once

#include <map>
#include <string>
#include <tuple>
#include <vector>

#include "sim/core/trace.h"
#include "sim/run/export/names.h"
#include "tools/programs/grader/feedback/excerpt.h"

namespace ordain::grader {

// Counts the deliveries between servers since the healing, by sender, receiver and type.
class FinalExchange {
 public:
  void take(const TraceEvent& event, const Groups& groups);

  // Describes the last few kinds of messages from or to the server that were delivered more than
  // once, each with its count and its latest fields. The result may be empty.
  std::vector<ExcerptLine> lines(NodeId server, const Names& names) const;

 private:
  struct Deliveries {
    TraceEvent latest;
    uint64_t times = 0;
  };

  bool is_healed_ = false;
  std::map<std::tuple<NodeId, NodeId, std::string>, Deliveries> kinds_;
};

}  // namespace ordain::grader
