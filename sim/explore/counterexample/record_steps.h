// Computes the numbered steps of any timed run, shrunk or not. It simulates the run once for the
// events, and again for the states around the steps that it keeps. It never copies a run.
#pragma once

#include <functional>
#include <vector>

#include "sim/explore/counterexample/numbered_steps.h"
#include "sim/run/export/narrator.h"
#include "sim/scenario/prepared_run.h"

namespace ordain {

struct RecordStepsOptions {
  // With `shows_messages` the servers are programs: their state is not compared, and their timer
  // steps without any effect are only counted. With `hides_packets`, only faults and completed
  // operations are steps.
  FactPhrases phrases{};
  std::vector<TraceEvent>* events = nullptr;  // receives the events of the kept steps, in order
  std::function<bool()> stop{};               // if it returns true, Interrupted is thrown
  std::shared_ptr<const RunSpec> correct{};   // the run without its mutants, to mark their steps
};

// Returns the options with the scenario's phrases, and with `correct` if it has mutants.
RecordStepsOptions step_options(const Scenario& scenario, const Registry& registry,
                                std::function<bool()> stop = {});

// Requires that `violation` is one of this run's.
NumberedSteps record_steps(const RunSpec& spec, uint64_t seed, const Violation& violation,
                           const RecordStepsOptions& options = {});

// Returns whether the shrinker has written the scenario.
inline bool is_shrunk(const Scenario& scenario) {
  return scenario.repro() != nullptr && scenario.repro()->find("shrunk") != nullptr;
}

}  // namespace ordain
