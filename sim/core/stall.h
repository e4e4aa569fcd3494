// The values that the world, a program's host and the runner exchange about the faults `stall` and
// `switch`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/base/describe.h"
#include "sim/base/time.h"

namespace ordain {

// A place at which a thread can stall: a system call, or an instruction.
struct StallSite {
  bool empty() const { return call.empty() && !offset; }
  friend bool operator==(const StallSite&, const StallSite&) = default;

  std::string call{};      // "fcntl"
  std::string library{};   // the file's name; empty: an executable
  std::string function{};  // empty: `offset` counts from the start of the file
  std::optional<uint64_t> offset{};
};
BOOST_DESCRIBE_STRUCT(StallSite, (), (call, library, function, offset))

// Asks for one stall at a site, or without a site for any number of stalls at sampled sites.
struct StallRequest {
  friend bool operator==(const StallRequest&, const StallRequest&) = default;

  uint64_t id = 0;  // increases with each request to a node
  StallSite site{};
  uint32_t nth = 1;  // counts all threads' arrivals at the site; without one, divides the rate
  Duration shortest{}, longest{};
  uint64_t seed = 0;  // of the samples
};

// A stall that has begun. A request for `site` and `nth` at the same instant repeats it.
struct ThreadStall {
  uint64_t request = 0;  // its id
  StallSite site{};
  uint32_t nth = 1;
  Duration length{};
  uint32_t thread = 1;  // its position in the order of creation
  std::string place{};  // "in flush (store.go:19)"
};
BOOST_DESCRIBE_STRUCT(ThreadStall, (), (request, site, nth, length, thread, place))

// The runner has held this thread back, so that another one runs.
struct ThreadSwitch {
  uint32_t thread = 1;  // these two are as in ThreadStall
  std::string place{};
};
BOOST_DESCRIBE_STRUCT(ThreadSwitch, (), (thread, place))

// A run has up to thousands of switches, and naming a place is slow, so only the last are kept.
struct RecentSwitches {
  static constexpr size_t kMost = 5;

  uint64_t count = 0;
  std::vector<ThreadSwitch> last{};
};

struct StallInput {
  friend bool operator==(const StallInput&, const StallInput&) = default;

  std::vector<StallRequest> requests{};  // all that wait
  bool begins_instant = false;  // there are requests, and no earlier step had this virtual time
  bool has_healed = false;      // stalled threads continue
  bool switches_threads = false;
};

}  // namespace ordain
