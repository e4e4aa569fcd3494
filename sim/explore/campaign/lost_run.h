// Runs that take their process along: what they violate, and how one is made again without harm.
#pragma once

#include <optional>

#include "sim/explore/campaign/run_one.h"
#include "sim/explore/campaign/run_summary.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/scenario/repro.h"

namespace ordain {

// What no run may do to the process that runs it.
inline constexpr std::string_view kNoCrash = "no_crash";            // it ends by a signal or exit
inline constexpr std::string_view kNoHang = "no_hang";              // a handler does not return
inline constexpr std::string_view kNoExhaustion = "no_exhaustion";  // it takes more memory

// Whether a violation of the property leaves no process, and so neither a digest nor a trace.
bool is_lost(std::string_view property);
// A program that crashes violates no_crash too, but its run has events and a digest.
bool is_lost(const RunSummary& summary);
bool is_lost(const Repro& repro);

// requires that the work was not answered
Violation violation_of(const WorkResult& result);
RunSummary lost_run(uint64_t index, uint64_t seed, const WorkResult& result);
// Returns the undecided summary of a program's run, or of a protocol's that was advancing.
RunSummary unfinished_run(const RunOrder& order, const WorkResult& result);

// Sets what the run's strategy had answered, and the settings, to which a strategy may add faults.
// It repeats the run in a worker that saves each answer before it goes on.
void recover_choices(const RunOrder& order, const WorkerLimits& limits, RunSummary& lost,
                     const std::function<bool()>& stop = {});
// Does the same, and returns a summary with these answers, or nothing if the run ends or is
// stopped.
std::optional<RunSummary> rerun_lost(const RunOrder& order, const WorkerLimits& limits,
                                     const std::function<bool()>& stop);

// The run of a saved failure again, in a worker with the limits that it was saved with: what it
// violates, or nothing where it has an end now.
std::optional<Violation> replay_lost(const Scenario& scenario, const Registry& registry,
                                     const Repro& repro, const std::function<bool()>& stop = {});

}  // namespace ordain
