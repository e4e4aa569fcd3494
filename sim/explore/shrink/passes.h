// The passes of shrinking, each one idea in a file of its own (passes/). Each tries candidates that
// are smaller or plainer than the best and leaves behind the best it found; none can do harm, and
// each is deterministic. What takes away most comes first, and none may use up what others need.
#pragma once

#include <vector>

#include "sim/explore/shrink/search.h"
#include "sim/explore/steps/smaller_settings.h"

namespace ordain::shrinking {

void fewer_groups(Search& search);      // groups go, all but the one that is broken
void truncate(Search& search);          // the run ends with its violation
void drop_entries(Search& search);      // removes entries of "events"
void drop_faults(Search& search);       // whole faults go
void quiet_network(Search& search);     // noise goes
void shorter_story(Search& search);     // another seed gets there sooner
void fewer_operations(Search& search);  // clients ask for less
void patient_clients(Search& search);   // one operation waits for a cluster that is stuck
void fewer_nodes(Search& search);       // servers go
void name_noise(Search& search);        // noise that has to stay becomes single named faults
void drop_overrides(Search& search);    // answered choices go back to the generator
void to_defaults(Search& search);       // configuration goes back to what is usual
void shorter_lists(Search& search);     // lists in the configuration lose elements
void smaller_numbers(Search& search);   // less has to happen before something does
void earlier(Search& search);           // what happens, happens sooner
void fresh_draws(Search& search);       // jumps to a story nearby, where much is left
void walk(Search& search);              // from story to story, where one is still hard to follow
void drop_operations(Search& search);   // of clients that have the key `only`
void fewer_clients(Search& search);     // the last part of fewer_operations
void earlier_facts(Search& search);     // the first part of earlier
void drop_unused_operations(Search& search);  // those after the last one in `only`
void halve_duration(Search& search);          // like truncate, in fewer replays
void isolate_one_server(Search& search);      // in place of a larger partition
void plainer(Search& search);                 // values that are easier to read

struct Sampling {
  Duration longest;     // no run gets a longer duration
  uint64_t budget = 0;  // the work without a gain that ends the search; more for a long run
  bool needs_other_seed = false;  // first moves to another run, which may be longer
  std::function<std::vector<stepwise::SmallerSetting>(const Value& tree)> settings;
};
// Cuts operations, faults, nodes, settings and duration at random, mostly with other seeds.
void smaller_scenario(Search& search, const Sampling& sampling);

// Samples the stalls of the original scenario with its nth next seed. Returns a tree that lists
// them up to the same violation, or has no faults if there is no such violation.
using OtherFailure = std::function<Value(uint64_t nth)>;
OtherFailure other_failures(const Scenario& failing, const Registry& registry, const Wanted& wanted,
                            Search& search);
bool has_stalls(const Value& tree);
void fewer_stalls(Search& search, const OtherFailure& other_failure = nullptr);

// A counterexample of this length is not worth another attempt.
inline constexpr uint64_t kReadableSteps = 20;
using CountSteps = std::function<uint64_t(const Value& tree, const Trial& trial)>;
// For programs: varies the seed, operations and faults. The search has started from `original`.
// Returns true as soon as a fault has gone, so that the other passes can run again.
bool fewer_steps(Search& search, const Value& original, const CountSteps& count_steps);

inline bool is_hard_to_follow(const StorySize& size) {
  return size.faults > 5 || size.operations > 8;
}

struct Pass {
  const char* name;
  void (*run)(Search&);
};
const std::vector<Pass>& taking_away();   // in their order
const std::vector<Pass>& jumping();       // to another schedule with less
const std::vector<Pass>& making_plain();  // of what is left

// Runs them all until none finds anything more, or the budget is used up; whether the former.
bool run_passes(Search& search);
// The same for a scenario with "events", whose cluster and times stay as they are.
bool run_story_passes(Search& search);
// For a story that is only a workload under other faults. Its expectations do not apply, so the
// seed and the times of those faults may change too. The counterexample never gets longer.
bool run_workload_passes(Search& search, const CountSteps& count_steps);
// Only takes away. Every run that misses a deadline is long, so other seeds and faults gain little.
bool run_storm_passes(Search& search);
// For costly runs: removes time, noise, faults, nodes and operations by halves, under the same
// seed. About 40 replays make the large cuts.
bool run_halving_passes(Search& search);
// The same, and then tries other seeds for what is left.
bool run_removing_passes(Search& search);
// For real servers: a few dozen replays. Returns whether no single fault can be removed.
// It stores the result of isolate_decisive_fault() in `decisive_call`.
bool run_server_passes(Search& search, const OtherFailure& other_failure = nullptr,
                       std::optional<CrashPoint>* decisive_call = nullptr);
// Briefly runs the passes that shrinking by steps cannot replace: they change the cluster.
void run_cluster_passes(Search& search);

}  // namespace ordain::shrinking
