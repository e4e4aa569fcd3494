// Types that all functions of the library share: how work ends, and how to watch and stop it.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "sim/base/error.h"
#include "sim/base/interrupted.h"
#include "sim/check/conclusion/conclusion.h"  // Status, name_of() and Conclusion are public too
#include "tools/files/warnings.h"

namespace ordain::api {

// Before a saved failure is shrunk, a report with the unit "shrinking" names it in its note.
struct Progress {
  std::string_view unit;  // "runs", "events", "states"; changes when the next stage begins
  uint64_t done = 0;
  uint64_t total = 0;  // 0 if it is not known
  std::string note{};
};

// Optional callbacks for long work. The first two are called on the calling thread.
struct Control {
  // Polled often. If it returns true, a function over many runs returns its partial result, and a
  // function of one run throws Interrupted.
  std::function<bool()> stop{};
  std::function<void(const Progress&)> progress{};
  Warn warn = pass_to_warning_handler;  // gets each warning as it arises

  bool stopped() const { return stop && stop(); }
  void report(const Progress& now) const {
    if (progress) progress(now);
  }
};

}  // namespace ordain::api
