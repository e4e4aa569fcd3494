// The periods in which a run's faults were in force, taken from its events.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/base/json_writer.h"
#include "sim/core/trace.h"
#include "sim/run/export/names.h"

namespace ordain::report {

class FaultSpans {
 public:
  void take(const TraceEvent& event, const Names& names);

  // Writes the members "faults", a list of {kind, from, to, text}, and "liveness", the time at
  // which that phase began. Above 500 faults, close ones of one kind are merged.
  void write(JsonWriter& out, Time end) const;

 private:
  enum Kind : uint8_t { crash, pause, partition, delay, link, slow, clock, disk };
  struct Span {
    Kind kind;
    NodeId node;  // invalid for a fault of the network
    uint64_t id;  // tells overlapping faults of one kind and node apart
    Time from, to;
    std::string text;
  };

  void begin(Kind kind, NodeId node, uint64_t id, const TraceEvent& event, const Names& names);
  void end(Kind kind, NodeId node, uint64_t id, Time now);
  void take_clock_or_disk(const TraceEvent& event, const Names& names);

  std::vector<Span> spans_;     // by their beginning
  std::vector<uint64_t> open_;  // indexes into spans_
  std::optional<Time> liveness_;
};

}  // namespace ordain::report
