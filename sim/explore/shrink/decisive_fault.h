// Keeps a lost update's cause, although all lost updates have the same fingerprint.
//
// Removing the last faults of a run changes nothing before them. The *decisive fault* ends the
// shortest such prefix that still loses the same update. Removing an earlier fault shifts the run,
// and any later one may then hit another bug.
#pragma once

#include <optional>
#include <string>

#include "sim/explore/shrink/search.h"

namespace ordain::shrinking {

inline constexpr uint64_t kReplaysForDecisiveFault = 16;

// Returns whether the best run has several faults, and one at a crash point may have lost an
// update.
bool may_have_decisive_call(const Search& search);

// Removes other faults for as long as the run fails through the decisive fault's kind of call.
// Returns that call, or nothing if it has none or the budget ends first.
std::optional<CrashPoint> isolate_decisive_fault(Search& search);

// A write that a kill has cut is a kind of its own.
bool has_call_like(const CrashPoint& call, const Trial& trial);

// Returns the update that the violation misses, as in "add 7", or "". Requires the run's history.
std::string missing_update(const Violation& violation, const RunResult& result);

// What the run had lost before shrinking.
struct OriginalLoss {
  // Returns sentences for the report, or "" if the shrunk run has the same loss.
  std::string difference_from(const std::string& shrunk_update) const;

  std::string update{};
  std::optional<CrashPoint> decisive_call{};
  bool is_call_replaced = false;
};

}  // namespace ordain::shrinking
