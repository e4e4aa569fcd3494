// The text of the files in node-logs/.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <string>

#include "sim/core/trace.h"
#include "sim/run/export/names.h"

namespace ordain::programs {

// Returns the line that the event adds to its node's log, or "". A real server's own timestamps are
// dates, so its lines get a virtual time, and its faults are listed among them.
std::string node_log_line(const TraceEvent& event, const Names& names);

// Keeps the ends of several logs within a total size. The longest log loses its lines first.
class LogEnds {
 public:
  explicit LogEnds(uint64_t budget) : budget_(budget) {}

  void add(const std::string& node, std::string line);
  // Returns the logs by node. One that has lost lines begins with their number.
  std::map<std::string, std::string> texts() const;

 private:
  struct Log {
    std::deque<std::string> lines;
    uint64_t bytes = 0, omitted = 0;
  };

  std::map<std::string, Log> logs_;
  uint64_t budget_, bytes_ = 0;
};

}  // namespace ordain::programs
