// The answer to "why?" as people and programs read it: a sentence or two, a setting, JSON.
#pragma once

#include <memory>
#include <string>

#include "sim/base/json_writer.h"
#include "sim/explore/counterexample/numbered_steps.h"

namespace ordain {

class WhySearch;  // why.h
struct RunSpec;
struct Scenario;
struct Why;

enum class StepsOrigin : uint8_t { not_shrunk, already_shrunk, shrunk };

// No rule finds the faulty step, so the answer points to steps and claims no cause.
struct ToldWhy {
  std::string cause;      // the summary: "The smallest counterexample found has 17 steps. ..."
  std::string avoidable;  // "The failure becomes unavoidable at 0.934s, when ..."
  // A counterfactual: the failure needs this event, which may only expose the bug. All are empty if
  // none was found.
  std::string thing;    // "the crash of n2 at 1.204s"
  bool passes = false;  // the run without it
  std::string setting;  // for `--set`: "/overrides/n1>n2#17 drop=1"
  uint64_t event = 0;
  uint32_t step = 0;
  Time time;
  std::shared_ptr<const Why> why{};  // null if there was no search
  // The run passes without it, and the shrunk run has such a fault or late message too. Other
  // counterfactuals may merely shift the schedule, and are not shown to people.
  bool in_counterexample = false;
  NumberedSteps counterexample{};  // with the steps to check first highlighted
  bool shrunk = false;             // it belongs to a smaller run than the one asked about
  std::shared_ptr<const Scenario> shrunk_run{};  // that run, if it was shrunk for this answer

  // Sets the counterexample, and the summary from it and the counterfactual.
  void conclude(NumberedSteps steps, StepsOrigin origin);
  // Leaves out `avoidable`, whose step may be any that the failure needs, such as a timer.
  std::string text() const { return cause; }

  // The same members for the command line, repros and the page, inside of an object that is open:
  // text, avoidable, passes; without, setting, event, step and time where there is a cause;
  // unavoidable_step, curve [{step, time, continuations, violated}], tried, runs,
  // in_counterexample, shrunk, counterexample. `time_name` is what virtual time is called there.
  void write(JsonWriter& out, std::string_view time_name) const;
  void write_curve(JsonWriter& out, std::string_view time_name) const;  // of these, the member
};

// Describes the counterfactual. Requires a search that is done, and its specification.
ToldWhy tell(const WhySearch& search, const RunSpec& spec);

}  // namespace ordain
