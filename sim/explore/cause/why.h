// Counterfactuals of a failing run: the step from which on the failure could not be avoided, and
// one fault, loss or late message without which the run passes. Neither need be near the bug.
//
//   WhySearch search(spec, seed, timeline);
//   while (search.advance()) {}
//   search.found()
//
// Deterministic: the answer depends on the scenario and its seed alone. Budgets are counted in
// runs and events.
#pragma once

#include <optional>
#include <vector>

#include "sim/explore/cause/trials.h"
#include "sim/explore/counterexample/numbered_steps.h"

namespace ordain {

// Runs that went on from behind this step with fresh draws, and how many of them failed.
struct CurvePoint {
  uint32_t step = 0;
  Time time;  // of the step
  uint32_t continuations = 0;
  uint32_t violated = 0;
};

struct Cause {
  Candidate candidate;
  // What is violated all the same, later than it was. Nothing: the run passes.
  std::optional<Violation> later;
};

struct Why {
  std::vector<CurvePoint> curve;  // by step
  // All that went on from behind this step failed; from the step before it, some did not. 0: not
  // even from the start.
  uint32_t unavoidable = 0;
  std::optional<Cause> cause;
  uint64_t tried = 0;  // things left out, one at a time
  uint64_t runs = 0;   // in all
};

class WhySearch {
 public:
  // requires that the run violates something, that the timeline is this run's, and that `spec` and
  // `timeline` outlive it. So must `shrunk`, the steps of the shrunk run: candidates that resemble
  // its faults and late messages are tried first.
  WhySearch(const RunSpec& spec, uint64_t seed, Timeline& timeline,
            const NumberedSteps* shrunk = nullptr);

  // One run more; false when everything is known.
  bool advance();
  uint64_t percent() const;                             // how far it is
  uint64_t events() const { return trials_.events(); }  // that all its runs took so far

  const Why& found() const { return found_; }
  const FailedRun& failed() const { return failed_; }

 private:
  void draw_curve();
  void narrow_down();
  void plan_trials();
  void seek_cause();

  FailedRun failed_;
  Trials trials_;
  Timeline& timeline_;
  const NumberedSteps* shrunk_;
  std::vector<uint32_t> ahead_;        // steps of the curve still to come, the next one last
  std::vector<Candidate> candidates_;  // once the curve is there
  uint64_t events_before_ = 0;         // of the trials
  Why found_;
};

}  // namespace ordain
