// What every exporter of traces is given: the events of a run one by one, how the run ended, and
// which part of it is wanted.
#pragma once

#include <cstdint>
#include <limits>
#include <memory>
#include <string>
#include <vector>

#include "sim/check/property.h"
#include "sim/core/trace.h"
#include "sim/run/export/names.h"
#include "sim/run/export/text_sink.h"
#include "sim/run/export/trace_draft.h"

namespace ordain {

// What is known when the run has ended.
struct RecordedRun {
  std::string scenario;
  uint64_t seed = 0;
  std::string digest;
  std::vector<Violation> violations = {};
};

// Keeps the events of a window of event numbers, of some nodes (a message event also for its other
// end, what concerns no node always) and of some kinds; empty lists keep all.
struct TraceFilter {
  uint64_t first = 0;
  uint64_t last = std::numeric_limits<uint64_t>::max();
  std::vector<NodeId> nodes;
  std::vector<EventKind> kinds;

  bool keeps(const TraceEvent& event) const;
};

struct ExportOptions {
  TraceFilter filter;
  bool clocks = false;           // NDJSON: with vector clocks
  uint32_t most_messages = 150;  // Mermaid: its renderers refuse long diagrams
};

// Writes one trace without keeping its events. The names, the options and the draft that it is made
// from must outlive it.
class TraceWriter {
 public:
  virtual ~TraceWriter() = default;
  virtual void take(const TraceEvent& event) = 0;  // each event of the run, in order
  // Writes the whole text. Throws as TraceDraft::for_each() and `out` do.
  virtual void finish(const RecordedRun& run, TextSink& out) = 0;
};

// Hands out a run's violations, each behind the event that brought it about. A goal that was missed
// stands behind the last event of all.
class ViolationMarks {
 public:
  ViolationMarks(const RecordedRun& run, const TraceFilter& filter);

  // The next one at `event` or before it; null where there is none.
  const Violation* next(uint64_t event = std::numeric_limits<uint64_t>::max());

 private:
  std::vector<const Violation*> left_;  // the next one last
};

std::string violation_mark(const Violation& violation);  // "VIOLATED election_safety: ..."

}  // namespace ordain
