// What a job counts beside its output (4.9): records, keys and lines by itself, anything else by
// name. Each task is counted once, however often it was run.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

#include "protocols/mapreduce/display.h"
#include "sim/base/describe.h"

namespace ordain::mapreduce {

struct Counters {
  uint64_t records = 0;  // read by map functions
  uint64_t skipped = 0;  // at which the user's code fails
  uint64_t keys = 0;     // given to reduce functions
  uint64_t lines = 0;    // of output
  std::map<std::string, uint64_t> named;
  BOOST_DESCRIBE_CLASS(Counters, (), (records, skipped, keys, lines, named), (), ())

  void count(std::string_view name, uint64_t by) { named[std::string(name)] += by; }
  Counters& operator+=(const Counters& more) {
    records += more.records;
    skipped += more.skipped;
    keys += more.keys;
    lines += more.lines;
    for (const auto& [name, by] : more.named) count(name, by);
    return *this;
  }
  friend bool operator==(const Counters&, const Counters&) = default;
};

}  // namespace ordain::mapreduce
