// The minimums and maximums of a run of programs, as a lab's test or a scenario states them.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "sim/scenario/field_table.h"

namespace ordain::hosting {

// An amount that may have two decimals.
using Hundredths = int64_t;
std::string hundredths_text(Hundredths amount);  // "5", "2.5", "0.33"
void read_hundredths(const At& at, Hundredths& out, Reading& reading);

using FactCounts = std::map<std::string, uint64_t>;

struct Minimums {
  uint64_t ok = 0;
  Ratio ok_share;
  FactCounts facts;
};

struct Maximums {
  std::optional<uint64_t> messages;  // not counting those from and to clients
  std::optional<Hundredths> messages_per_operation;
  std::optional<uint64_t> disk_bytes;  // that one server has synced, at any moment
  std::optional<Duration> stable_latency;
  FactCounts facts;
};

struct Bounds {
  std::optional<Minimums> progress;
  std::optional<Maximums> limits;
  bool in_search = false;
};

std::shared_ptr<const Table<Minimums>> minimums_table();
std::shared_ptr<const Table<Maximums>> maximums_table();
// Returns the key "bounds" of a table of HostSettings.
Field bounds_field();

}  // namespace ordain::hosting
