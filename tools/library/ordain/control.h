// Types that all functions of the library share: how work ends, and how to watch and stop it.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "sim/base/error.h"
#include "sim/base/interrupted.h"

namespace ordain::api {

// The overall result of a call. Each value is the exit status that the program gives for it.
// Invalid input (status 2) is not a result: it throws InputError.
enum class Status : uint8_t {
  passed = 0,            // ended as the scenario expects, which may be with a violation
  failed = 1,            // an unexpected violation occurred, or an expected one did not
  nondeterministic = 3,  // two runs of one seed differed
  undecided = 4,         // a limit was reached, or there was nothing to check
  interrupted = 130,     // Control::stop returned true; the result is partial
};

// Returns "PASSED", "FAILED", "NONDETERMINISTIC", "UNDECIDED" or "INTERRUPTED".
std::string_view name_of(Status status);

struct Progress {
  std::string_view unit;  // "runs", "events", "states"; changes when the next stage begins
  uint64_t done = 0;
  uint64_t total = 0;  // 0 if it is not known
  std::string note{};
};

// Optional callbacks for long work. Both are called on the calling thread.
struct Control {
  // Polled often. If it returns true, a function over many runs returns its partial result, and a
  // function of one run throws Interrupted.
  std::function<bool()> stop{};
  std::function<void(const Progress&)> progress{};

  bool stopped() const { return stop && stop(); }
  void report(const Progress& now) const {
    if (progress) progress(now);
  }
};

}  // namespace ordain::api
