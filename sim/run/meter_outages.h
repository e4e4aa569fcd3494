// The part of the Meter that measures outages, and the time for which each operation waits.
#pragma once

#include <map>
#include <optional>
#include <set>

#include "sim/run/measure.h"

namespace ordain::meter {

class Outages {
 public:
  Outages(RunMeasures& out, Duration threshold) : out_(out), threshold_(threshold) {}

  void invoke(const TraceEvent& event);
  // Returns the operation's latency.
  Duration complete(const TraceEvent& event);
  // A crashed client no longer waits.
  void crash(NodeId node, Time now);
  void end(Time now);

 private:
  struct Failing {
    Time since, last;  // the start of the outage, and its latest failure
  };

  Time start(Time now) const;
  // Returns the time of the invocation, or `now` if the operation is not open.
  Time remove(std::pair<NodeId, uint64_t> id, Time now);
  void close(Time since, Time until);

  RunMeasures& out_;
  Duration threshold_;
  std::map<std::pair<NodeId, uint64_t>, Time> open_;  // by client and number
  std::multiset<Time> waiting_since_;                 // of the same operations
  Time last_end_;
  std::optional<Failing> failing_;
};

}  // namespace ordain::meter
