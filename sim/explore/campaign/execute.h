// The one function that makes a judged run. It needs no process, thread or file.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "sim/explore/campaign/run_summary.h"
#include "sim/run/run.h"
#include "sim/scenario/scenario.h"

namespace ordain {

class Activity;
class Guide;

// A kept trace takes some 350 bytes an event: 1.2 million events were measured at 412 MB.
inline constexpr uint64_t kMostKeptEvents = 5'000'000;

// Observes a run. Only `stop_at_violation` can change its digest.
struct RunWatch {
  std::function<void(const TraceEvent&, const Scenario& sampled)> on_event{};
  bool keep_history = false;
  std::function<bool()> stop{};  // if it returns true, the run throws Interrupted
  std::function<void(const RunResult&)> on_end{};
  bool keep_trace = false;  // otherwise an event is dropped once it has been shown
  bool stop_at_violation = true;
  std::function<void(const World&)> on_start{};     // before the first event
  std::function<void(const World&)> before_step{};  // after the events of the previous step
  std::function<void(const World&)> after_steps{};
  // If the run is in a campaign's worker, these carry the observations to the campaign's process.
  std::function<std::string()> send{};
  std::function<void(const std::string&)> receive{};
  detail::TraceSelector* filter = nullptr;  // selects the events for `on_event`
};

// Lets a strategy influence a run.
struct Steering {
  Guide* guide = nullptr;
  bool needs_trace = false;
  bool replaces_faults = false;
  std::function<void(RunSpec&)> add_listeners{};  // properties that check nothing
  std::function<void(World&)> on_start{};
  std::function<void(World&)> before_step{};
  StepObserver* steps = nullptr;
  std::function<void(World&)> after_steps{};
  bool omits_digest = false;  // so its messages are hashed only on demand
};

struct JudgedRun {
  RunResult result;
  RunSummary summary;  // for a Tally
};

// Runs the two parts of a PreparedRun. Throws Interrupted, and InputError if a kept trace grows
// beyond its limit.
JudgedRun execute(const Scenario& sampled, RunSpec spec, const RunWatch& watch = {},
                  const Steering& steering = {});

// Returns the run's overrides together with `more`, which take precedence.
std::shared_ptr<const Overrides> overrides_with(const RunSpec& spec, Overrides more);

// The common beginning of several runs, which each continue from a copy of it.
class SharedPrefix {
 public:
  SharedPrefix(const Scenario& sampled, RunSpec spec);  // `sampled` must outlive this object

  // Returns false if the run is past this number of steps, ends before it, or cannot be copied.
  bool advance_to(uint64_t steps);
  // Returns what execute() returns for the run with this change. The prefix stays as it is.
  JudgedRun execute(const std::function<void(World&)>& change);
  uint64_t steps() const { return steps_; }

 private:
  const Scenario& sampled_;
  std::shared_ptr<Activity> activity_;
  Run run_;
  uint64_t steps_ = 0;
};

// Returns the parts of a result that its summary keeps: the seed, verdict, digest and violations.
RunResult result_of(const RunSummary& summary);

// Does what execute() does without evidence, for a run on which no status depends.
RunResult drive(const Scenario& sampled, const RunSpec& spec, const RunWatch& watch,
                const Steering& steering = {});

}  // namespace ordain
