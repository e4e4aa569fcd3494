// The one path from a failing run to its counterexample, for every command that finds failures.
#pragma once

#include <ordain/fuzz.h>
#include <ordain/run.h>

#include <optional>
#include <string>

namespace ordain::api {

struct ExaminedFailure {
  // The run to show is the shrunk one if these two are set, and else the run as it was found.
  std::optional<ShrinkOutcome> shrunk{};
  std::optional<Scenario> shrunk_run{};
  NumberedSteps steps{};  // of the run to show
  bool is_verified = false;
  // Each of these has ended the work early.
  std::optional<Divergence> divergence{};  // its event is 0 if that is unknown
  bool is_interrupted = false;
};

inline std::string difference_text(const Divergence& divergence) {
  return divergence.event == 0 ? divergence.what : divergence.text();
}

// Keeps the files of one failure. A file that cannot be written must not cost the verdict, so a
// store notes such errors and does not throw them.
class FailureStore {
 public:
  virtual ~FailureStore() = default;
  // Saves the run as it was found, before anything repeats it.
  virtual void save_found() {}
  // Returns why that file does not replay, or "".
  virtual std::string replay_found() { return ""; }
  // Returns that file, or "" if there is none.
  virtual std::string found_path() const { return ""; }
  // Returns false if the store keeps the run as it was found instead of this one.
  virtual bool save_shrunk(const ShrinkOutcome& outcome, const Scenario& run) = 0;
  // Comes last if no shrunk run is kept, even after an interrupt.
  virtual void keep_found() {}
};

struct FailurePlan {
  FailureStore* store = nullptr;  // null: nothing is saved
  // Checks the determinism of the run as it was found. A shrunk run of programs is always checked.
  bool verifies = false;
  std::optional<ordain::ShrinkOptions> shrinking{};  // its `stop` only limits the budget
  const Violation* violation = nullptr;  // if set, a run that is not shrunk gets its steps too
  const RunSpec* spec = nullptr;         // of that run, if the caller has prepared it
  std::function<bool()> stop{};
  bool may_repeat = true;  // if not, the run is only saved
  bool resumes = false;    // an earlier call has taken the run as far as its shrinking
  std::function<void(const Progress&)> progress{};  // receives kShrinkingStage
  // If true of the shrunk run's violation, the run stays as it was found.
  std::function<bool(const Violation&)> is_other_failure{};
};

// The unit of a Progress whose note names a saved failure that is about to be shrunk. Shrinking
// gives a user's code new scenarios in this process, so the final report may never come.
inline constexpr std::string_view kShrinkingStage = "shrinking";

// Saves, verifies, shrinks and describes the run of the scenario's seed. A nondeterministic run is
// not shrunk.
ExaminedFailure examine_failure(const Registry& registry, const Scenario& failing,
                                const FailurePlan& plan);

// Whether a run that a search has found is worth shrinking.
bool can_shrink(const RunSummary& run);

bool has_crashed_handler(const Registry& registry, const Scenario& scenario, const RunSummary& run,
                         const Violation& violation);
// Such a crash may be the effect of an earlier handler that corrupts memory and returns. This
// process would call that one, so unless it is supervised, a worker first tries the beginning of
// the path.
bool is_safe_to_repeat(const Registry& registry, const Scenario& failing, const Control& control);
inline constexpr const char* kCorruptsMemory =
    "not examined further, because repeating a failing run crashed or corrupted memory; to "
    "find the cause, build with -fsanitize=address";

}  // namespace ordain::api
