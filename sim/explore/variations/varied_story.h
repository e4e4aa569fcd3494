// A story as the workload of a search: it runs any variation, and lists the variations in order.
#pragma once

#include "sim/explore/campaign/execute.h"
#include "sim/explore/campaign/worker_pool.h"
#include "sim/explore/variations/placement.h"
#include "sim/scenario/prepared_run.h"

namespace ordain::variations {

class VariedStory {
 public:
  // Throws InputError unless the scenario is a story of C++ protocols, under current rules.
  VariedStory(const Scenario& story, const Registry& registry);

  const PreparedRun& as_written() const { return as_written_; }  // without its swarm
  // Has the liveness phase and the limits that the protocols declare. Expectations do not apply.
  const PreparedRun& workload() const { return workload_; }
  Duration length() const { return length_; }

  // Fills `further`, unless it is null, with the placements that can extend the variation.
  JudgedRun run(const Variation& variation, std::vector<Placement>* further = nullptr) const;
  // Adds what make_campaign_repro() needs to turn workload() into the variation.
  void add_choices(const Variation& variation, const WorkerLimits& limits,
                   const std::function<bool()>& stop, RunSummary& summary) const;

 private:
  friend class VariationRunner;

  RunSpec spec_with(const Variation& variation) const;
  std::string end_of_faults(const Variation& variation) const;

  PreparedRun as_written_, workload_;
  std::vector<PlacementKind> kinds_;
  Duration length_;
  uint32_t first_id_ = 0;
};

// Gives the same results as VariedStory::run(), and is faster for variations in a cursor's order:
// those that differ only in their last fault share the steps before it.
class VariationRunner {
 public:
  explicit VariationRunner(const VariedStory& story) : story_(story) {}

  JudgedRun run(const Variation& variation);  // requires a fault

 private:
  const VariedStory& story_;
  Variation earlier_;                   // the faults of the prefix
  std::optional<SharedPrefix> prefix_;  // has a rule in reserve for the last fault
};

// Lists the variations with a given number of faults. It keeps only the placements of one run for
// each fault, and repeats the runs with fewer faults in this process to find them.
class VariationCursor {
 public:
  VariationCursor(const VariedStory& story, size_t faults) : story_(story), faults_(faults) {}

  std::optional<Variation> next();

 private:
  const VariedStory& story_;
  size_t faults_;
  bool has_begun_ = false;
  Variation current_;
  std::vector<std::vector<Placement>> untried_;  // for each fault, with the next one last
};

}  // namespace ordain::variations
