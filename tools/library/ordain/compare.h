// Measures protocols or configurations side by side, under the same seeds and faults.
#pragma once

#include <ordain/run.h>

#include <string>
#include <vector>

#include "sim/run/measure.h"

namespace ordain::api {

// The pooled measurements of one variant's runs. All times are virtual.
struct Measurements {
  std::string heading;  // "raft", or "raft#2" if the protocol is given several times
  std::string protocol;
  std::string config;                 // the variant's own settings as JSON, or ""
  std::vector<std::string> left_out;  // the scenario's keys that this protocol does not have
  uint64_t runs = 0;
  uint64_t expected = 0;  // runs that ended as the scenario expects
  uint64_t invoked = 0, ok = 0, failed = 0, indeterminate = 0;    // operations
  uint64_t sent = 0, delivered = 0, dropped = 0, duplicated = 0;  // messages
  int64_t virtual_time_ns = 0;
  RunMeasures measures;    // latencies, outages and elections; see percentile()
  uint64_t undecided = 0;  // among the runs that did not end as expected
  Digest128 first_digest;
  int64_t active_ns = 0;  // from the start of each run to its last response, for throughput

  uint64_t answered() const { return ok + failed; }
  void add(const RunResult& result, const Expectation& expect, const RunMeasures& measured);
  // Simulates and adds one run. With several groups it leaves out message_delays. Throws
  // Interrupted.
  RunResult run(const RunSpec& spec, const Expectation& expect, uint64_t seed, Duration outage,
                const Control& control = {});
  void sort();  // sorts the lists in `measures`, as percentile() requires
};

struct Variant {
  std::string protocol;
  Value config;  // an object that overrides keys of the scenario's "config", or null
};

struct CompareOptions {
  std::vector<Variant> variants;
  Seeds seeds{};
  Duration outage = milliseconds(250);  // a longer time in which no client is served is an outage
  Control control{};
};

struct CompareOutcome {
  Status status = Status::passed;
  std::vector<Measurements> variants;  // in the order given, and sorted
  Conclusion conclusion{};             // the reasons for `status`, and the evidence
};

// Throws InputError for an unknown protocol or setting, or a scenario with several groups.
CompareOutcome compare(const Registry& registry, const Scenario& scenario,
                       const CompareOptions& options);

}  // namespace ordain::api
