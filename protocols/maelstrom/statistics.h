// The figures that `ordain test` reports about a run's operations.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/core/operation.h"
#include "sim/program/stale_read.h"

namespace ordain::maelstrom {

struct OutcomeCounts {
  uint64_t invoked = 0;
  uint64_t ok = 0;
  uint64_t failed = 0;
  uint64_t indeterminate = 0;  // includes those that were still open when the run ended
};
BOOST_DESCRIBE_STRUCT(OutcomeCounts, (), (invoked, ok, failed, indeterminate))

// The figures of Jepsen's set-full checker. Each attempted element is stable, lost or never read.
struct SetStatistics {
  static constexpr std::array<uint32_t, 5> kPercentiles{0, 50, 95, 99, 100};

  uint64_t attempted = 0;
  uint64_t stable = 0;      // from some moment on, every read returned it
  uint64_t lost = 0;        // it was acknowledged or read, and the last or a final read lacks it
  uint64_t stale = 0;       // stable, but a read lacked it after it had been acknowledged or read
  uint64_t never_read = 0;  // neither stable nor lost
  // The time from an element's acknowledgement to the last read that lacked it, at each of
  // kPercentiles. Empty if no element is stable.
  std::vector<Duration> stable_latencies{};
  hosting::StaleRead stalest{};
};

struct Statistics {
  OutcomeCounts total{};
  std::map<std::string, OutcomeCounts> by_function{};  // by Maelstrom's :f, such as "read"
  std::optional<SetStatistics> set{};                  // of broadcast and g-set
  std::string repeated_element{};                      // of a set's final read; empty: none
};

// `history` is RunResult::history of a run with RunOptions::record_history.
Statistics statistics(std::string_view workload, const std::vector<OpRecord>& history);

}  // namespace ordain::maelstrom
