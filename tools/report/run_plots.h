// The page of `run --report`: latency, throughput and messages over time, with the faults shaded.
// It needs only a run's events and result, so it serves simulated and live runs of any protocol.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/explore/record/fault_spans.h"
#include "sim/run/run.h"
#include "tools/report/plot_page.h"

namespace ordain::report {

class RunPlots {
 public:
  // Requires the events in their order. Keeps 24 bytes for each operation, and nothing of a
  // message.
  void take(const TraceEvent& event, const Names& names);

  // Call it once. The size of its result does not depend on the run's length.
  Plots finish(const RunResult& result);

 private:
  struct Operation {
    int64_t invoked = 0;  // ns
    int64_t latency = 0;
    uint8_t function = 0;               // an index into functions_
    OpPhase outcome = OpPhase::invoke;  // invoke: still open
  };

  void take_operation(const TraceEvent& event);
  void count_message(const TraceEvent& event);
  Cells table() const;
  std::vector<uint64_t> thinned(int64_t end) const;
  void write_latencies(JsonWriter& out, int64_t end) const;
  void write_intervals(JsonWriter& out, int64_t end) const;

  FaultSpans faults_;
  std::vector<std::string> functions_;
  std::vector<Operation> operations_;                       // finish() sorts them by latency
  std::map<std::pair<uint64_t, uint64_t>, uint64_t> open_;  // (client, number) to index
  std::vector<uint64_t> messages_;  // for each tick, the number sent and the number dropped
  int64_t tick_ = 1000;             // ns; grows tenfold whenever the run outgrows the ticks
};

}  // namespace ordain::report
