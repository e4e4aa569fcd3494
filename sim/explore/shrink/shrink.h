// Shrinking: from a failing run to the smallest story with the same violation.
//
// The run is first made *explicit* (concretise.h): every fault as it struck, every lost message by
// its name, a swarm's draws as plain configuration. Then passes (schedules.h) take things away,
// as long as the same property is violated with the same fingerprint, in the manner of delta
// debugging (Zeller and Hildebrandt, 2002); since choices are named, what stays keeps its values,
// which Hypothesis (MacIver and Donaldson, ECOOP'20) and DEMi (Scott et al., NSDI'16) have to work
// for. Last, the few deliveries without which nothing would happen are found and told (explain.h).
//
// A protocol's failure first gets coarse cuts (coarse_stage.h). Where it is sound, the run is then
// shrunk by its steps (step_stage.h), and the other passes run only if it stays long.
// A story first loses its needless entries, and is then shrunk by its steps too.
//
// No candidate may be harsher than the scenario (envelope.h), so that the result does not fail for
// a reason that correct code has too.
//
// Deterministic: the outcome depends on the scenario and the budget, not on the number of jobs.
// Only a time limit makes it depend on the machine. It never ends with more injected faults than
// it started with, but programs may get more done without them, so their run can become longer.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sim/explore/counterexample/numbered_steps.h"
#include "sim/scenario/scenario.h"

namespace ordain {

// How much there is to read. Faults are those that struck, messages that were lost, duplicated or
// corrupted, and disks that misbehaved; operations are those that clients invoked; nodes are
// servers.
struct StorySize {
  uint64_t events = 0;
  uint64_t faults = 0;
  uint64_t operations = 0;
  uint64_t nodes = 0;
  uint64_t steps = 0;  // as count_steps() has them; 0 in the progress of a pass
  friend bool operator==(const StorySize&, const StorySize&) = default;
  uint64_t message_faults = 0;  // the part of `faults` that are lost or duplicated messages
};

struct ShrinkProgress {
  std::string pass;
  uint64_t replays = 0;
  StorySize best;
};

inline constexpr uint64_t kClusterReplays = 20;

inline constexpr uint64_t kDefaultReplays = 5000;
inline constexpr Duration kNoShrinkTimeLimit = seconds(100'000'000);

struct ShrinkOptions {
  // Of the passes. Unset: kDefaultReplays, within a budget of events (budget.h).
  std::optional<uint64_t> max_replays{};
  // Of the wall clock. A limit replaces a protocol's budget of events, but not that of programs.
  Duration time = kNoShrinkTimeLimit;
  unsigned jobs = 1;
  std::function<bool()> stop;  // asked between replays: true ends it with the best so far
  std::function<void(const ShrinkProgress&)> progress;  // after each improvement
  // Steps to replay while shrinking by steps; 0 turns that off. Unset: 1000 for each replay.
  std::optional<uint64_t> max_steps{};

  uint64_t replay_limit() const { return max_replays.value_or(kDefaultReplays); }
};

struct ShrinkOutcome {
  bool recurs = false;  // false: the run does not (any more) end as it was saved; nothing was done
  std::string found;    // then: what it ends with instead
  // The shrunk repro: stands alone, with `expect` and a `repro` object that has the fingerprint,
  // digest, engine version, the sizes before and after, and the story.
  Value scenario;
  Violation violation;  // of the shrunk run
  StorySize original, shrunk;
  uint64_t replays = 0;
  uint64_t slips = 0;                // candidates that violated something else
  std::vector<std::string> slipped;  // what, each once: "property fingerprint"
  bool minimal = false;              // nothing that a pass can take away can be missed (1-minimal)
  bool in_budget = true;             // false: a budget or `stop` ended it
  std::string story;                 // lines, a minute's reading
  std::string mermaid;               // the same as a sequence diagram
  Digest128 original_digest;         // of the run that shrinking started from
  bool by_steps = false;             // the result comes from shrinking by steps
  uint64_t steps_replayed = 0;
  NumberedSteps steps{};  // of the shrunk run
  // For a story that is shrunk by steps: a second repro, with the needed entries as written.
  std::optional<Value> shrunk_story{};
};

// `failing`: a repro (its `repro` object says which violation), or any scenario whose run with its
// seed violates something. Throws InputError when its `repro` object is malformed.
ShrinkOutcome shrink(const Scenario& failing, const Registry& registry,
                     const ShrinkOptions& options = {});

}  // namespace ordain
