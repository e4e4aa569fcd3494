// One candidate, tried: is it a scenario at all, and does its run violate the same property in the
// same way?
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>

#include "sim/explore/shrink/envelope.h"
#include "sim/explore/shrink/kept_faults.h"
#include "sim/explore/shrink/shrink.h"

namespace ordain::shrinking {

struct LivenessWait {
  Duration bound, grace;
};

// What must recur.
struct Wanted {
  std::string property;
  uint64_t fingerprint = 0;
  bool by_planted_bug = false;  // and nothing without the scenario's mutants, lest it ends in a
                                // failure that the correct protocol has, too
  std::string reason{};         // of the original violation; empty: the fingerprint decides alone
  bool is_goal = false;         // the property is a liveness property
  bool is_late = false;         // that goal is reached with a much longer bound
  uint64_t faults_after_healing = 0;  // of the original run; a candidate may have no more
  std::string pending{};  // the conditions that the original liveness violation waited for
  bool of_programs = false;
  bool skips_grace = false;   // a goal counts as missed at its bound: cheap, but it proves nothing
  bool is_undecided = false;  // the run must be undecided for the same reason (undecided_label.h)
  KeptFaults kept_faults{};
  std::optional<LivenessWait> short_wait{};  // replaces the scenario's (short_wait.h)
  // The grace of a run that skips it. With 0, a goal that is exempt from deadlines gets a full one.
  Duration skipped_grace{};
};

// Describes a violation of the scenario's run. It runs the scenario again to fill in the flags.
Wanted wanted_from(const Scenario& scenario, const Registry& registry, const RunResult& result,
                   const Violation& violation);

// Returns the scenario's run with the wait that candidates get.
RunSpec candidate_spec(const Scenario& scenario, const Registry& registry, const Wanted& wanted);

// Lists the label of an undecided run as its violation, if such a run can be shrunk.
RunResult with_undecided_label(RunResult result);

// Whether the violation is the wanted one.
bool is_wanted(const Wanted& wanted, const Violation& violation);

enum class Ending : uint8_t {
  same,     // the violation that is wanted, whatever else came with it
  other,    // a slip: something else is violated first, or without the planted bug, too
  none,     // nothing is violated
  invalid,  // no scenario: a fault names a node that is gone, a mutant is not armed
};

struct Trial {
  Ending ending = Ending::invalid;
  StorySize size;
  uint64_t struck = 0;          // of its faults, those that strike by a rule and not by a ratio
  std::set<std::string> kinds;  // of operations that clients asked for, and of faults
  Violation violation;          // of `same` and `other`
  bool in_liveness = false;
  Digest128 digest;
  Groups nodes;         // what they are called
  bool allowed = true;  // false: outside the envelope; if also `invalid`, it was not run
  uint64_t work = 0;    // its events, with more for its set-up (budget.h)
  uint64_t events_after_healing = 0;
  Duration waited{};  // from healing to the end of the run
  std::vector<CrashPoint>
      crash_points{};  // of the faults before a `same` violation, in their order
};

// Estimates how much of a run is left to shrink. The wait for a goal cannot be shortened.
uint64_t length_of_run(const Trial& trial);

bool has_programs(const Scenario& scenario, const Registry& registry);

StorySize size_of(const RunResult& result, uint32_t servers);

// Returns the work that a run spends on the scenario's input files, which few events may carry.
uint64_t work_of_inputs(const Value& tree);

// The scenario's run without its planted bugs.
RunResult run_correct(const Scenario& scenario, const Registry& registry, uint64_t max_events);

// Runs candidates, for a search that need not know how; tests plant a toy here. Called from several
// threads at once.
struct Judge {
  // `max_events` bounds the run: what needs many more than the original is no simplification.
  std::function<Trial(const Value& tree, uint64_t max_events)> try_out;
  std::function<RunResult(const Value& tree, const RunOptions& options)> run;
  // Whether a candidate's settings are within the envelope; needs no run. Null: all are.
  std::function<bool(const Value& tree)> allows = nullptr;
  // The last, costly check of a candidate that is about to become the best. Null: there is none.
  std::function<bool(const Value& tree, const Trial& trial)> confirms = nullptr;
  // Returns the tree's "overrides" with further ones.
  std::function<Value(const Value& tree, Overrides more)> overrides_with = nullptr;
};

// requires that `registry` outlives it
Judge judge_of(const Registry& registry, Wanted wanted);
// The same, for candidates that must stay within the envelope, if there is one.
Judge judge_of(const Registry& registry, Wanted wanted,
               const std::shared_ptr<const Envelope>& envelope);

}  // namespace ordain::shrinking
