// A saved run: a scenario that stands alone, with the seed set, what it is to end with, and a
// `repro` object that says exactly what came of it when it was saved.
//
//   "repro": {"property": "election_safety", "fingerprint": "16 hex digits",
//             "digest": "32 hex digits", "engine": "0.2"}
//
// A run that passed has no property and no fingerprint. One that took its process along (it hung,
// say) has no digest, but "limits": {"time": "60s", "memory_mb": 2048}, beyond which it was lost.
// repro_origin.h has "search" and "unshrunk". Further members are kept and not read.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "sim/run/run_result.h"
#include "sim/scenario/scenario.h"

namespace ordain {

struct Repro {
  std::string property;                 // empty: the run passed
  std::optional<uint64_t> fingerprint;  // of its violation
  std::string digest;                   // empty: the run had no end
  std::string engine;
  Duration time;        // of the processor, and
  uint64_t memory = 0;  // bytes, that a run without an end was given
};

// Throws InputError if `engine`, the version that saved `file`, is newer than this one.
void refuse_newer_engine(const std::string& file, const std::string& engine);

// Throws InputError when there is no `repro` object or it is malformed.
Repro read_repro(const Scenario& scenario);

// The violation of `result` that the repro is about, or null: the one with its fingerprint. Another
// version of the engine may have told violations apart otherwise; then the property is enough.
const Violation* recurrence(const Repro& repro, const RunResult& result);

// The tree of the scenario that replays `result`, for write_scenario. Of several violations it is
// about the one with this fingerprint, or else about the first.
Value make_repro(const Scenario& scenario, const RunResult& result, uint64_t fingerprint = 0);

}  // namespace ordain
