// Saves a run as a repro, and runs a repro again.
#pragma once

#include <ordain/run.h>

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sim/scenario/repro.h"

namespace ordain::api {

// Writes a scenario file that reproduces the run. The file gets its name only after it has been
// read back and replayed. Requires a run with stop_at_violation. Throws InputError.
void save_repro(const Registry& registry, const RunOutcome& run, const std::string& path);

enum class ReplayMode : uint8_t {
  automatic,    // lenient for an older engine or a program on another processor; else strict
  strict,       // the digest must be the same
  lenient,      // the violation must recur; use this after changing the protocol
  expect_pass,  // no property may be violated; use this to check a fix
};

struct ReplayOptions {
  ReplayMode mode = ReplayMode::automatic;
  RunOptions run{};  // `seed`, `stop_at_violation` and `verify` are ignored
  // With expect_pass:
  std::function<void()> on_saved_pass{};  // is called if other runs follow the saved schedule
  std::function<void()> on_search{};      // is called before the search, which comes last
  unsigned jobs = 1;                      // the workers of the search
  std::string folder{};                   // for the repro of a failure that the search finds
  // The searches that have passed so far. Repros of one campaign that share this search only once.
  std::map<std::string, uint64_t>* passed_searches = nullptr;
};

// A further run with which expect_pass checks a fix.
struct FixTrial {
  bool is_of_original = false;          // it is the unshrunk run
  std::vector<std::string> settings{};  // its differences from the repro, as for --set
  Verdict verdict = Verdict::pass;
  std::optional<Violation> violation{};
  std::string undecided{};    // the reason, if this run keeps the check from passing
  bool is_of_search = false;  // only the run that ends a search is listed
  std::string repro{};        // the file of that run, if it is saved
};

struct ReplayOutcome {
  // passed: the saved run recurs. failed: it does not. nondeterministic: it does not, and two new
  // runs differ from each other (run.divergence). With expect_pass, it is the worst result of `run`
  // and `trials`; an undecided guess or run of the search counts only if it has reached a limit.
  Status status = Status::passed;
  RunOutcome run;
  Repro repro;           // the saved property, fingerprint, digest and engine version
  bool lenient = false;  // the mode that was used
  bool same_verdict = false;
  // The saved run crashed or hung its process. It was replayed in a worker process, so `run` has
  // no events and no digest.
  bool in_worker = false;
  Conclusion conclusion{};  // the reasons for `status`, and the evidence
  // With expect_pass:
  std::vector<uint32_t> missed_faults{};  // the positions in "faults" of those that `run` lacks
  std::vector<FixTrial> trials{};
  uint64_t searched_runs = 0;
};

// Runs a loaded repro. Throws InputError if the scenario is not a repro, and Interrupted.
ReplayOutcome replay(const Registry& registry, const Scenario& repro,
                     const ReplayOptions& options = {});

// Returns whether the repro's run crashes or hangs the process that runs it.
bool needs_worker(const Scenario& repro);

}  // namespace ordain::api
