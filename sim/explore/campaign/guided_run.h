// A run in which a strategy answers the choices and adds faults.
#pragma once

#include "sim/explore/campaign/watched_run.h"
#include "sim/explore/strategy/aimed_faults.h"
#include "sim/explore/strategy/echoes.h"
#include "sim/explore/strategy/guide.h"
#include "sim/scenario/prepared_run.h"

namespace ordain {

class GuidedRun {
 public:
  // With the `echoes` of a trial run, this is its repetition.
  explicit GuidedRun(const RunOrder& order, std::optional<Overrides> echoes = {});
  GuidedRun(const GuidedRun&) = delete;

  uint64_t seed() const { return start_.seed; }
  const Scenario& scenario() const { return scenario_; }
  AimedFaults* aims() const { return aims_; }  // null: the strategy adds no faults
  std::string tape() const { return start_.tape->rest(); }
  // How the strategy has changed the seed's scenario so far, as `--set` options.
  std::vector<std::string> settings() const;

  // A trial run chooses echoes (echoes.h). No repro has its digest, so it must not be reported.
  bool is_trial() const { return trial_ != nullptr; }
  const Overrides& echoes() const { return trial_->choices(); }  // of a trial run

  // Makes run() faster, and leaves its digest at zero.
  void omit_digest() { omits_digest_ = true; }
  // `note` is told of the strategy's answers, and `note_skip` of the aims that must not fire.
  // Call it only once.
  JudgedRun run(const Guide::Note& note, const Guide::Note& note_skip = {},
                const RunWatch& watch = {});

 private:
  void change_workload();
  void draw_network();
  void add_listeners(RunSpec& spec);

  const RunOrder& order_;
  RunSetting setting_;
  RunStart start_;
  Scenario scenario_;
  RunSpec spec_;
  CoverageLog log_;
  bool leaves_picks_ = false, omits_digest_ = false;
  std::vector<std::string> workload_;
  AimedFaults* aims_ = nullptr;
  Echoes* trial_ = nullptr;
  Overrides echoes_;  // of a repetition
};

// Makes the order's trial run, which ends at its first violation. Of `watch`, only `stop` applies.
Overrides chosen_echoes(const RunOrder& order, const RunWatch& watch);

// Adds the strategy's settings and answers to the tree of the seed's prepared run.
void write_choices(Value& tree, const PreparedRun& prepared, const Registry& registry,
                   const RunSummary& run);

// Returns a scenario whose own seed repeats the run without its strategy.
Scenario with_choices(Scenario scenario, const Registry& registry, const RunSummary& run);

}  // namespace ordain
