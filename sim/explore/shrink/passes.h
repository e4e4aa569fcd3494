// The passes of shrinking, each one idea in a file of its own (passes/). Each tries candidates that
// are smaller than the best and leaves behind the best it found; none can do harm, and each is
// deterministic. schedules.cc has their order.
#pragma once

#include <vector>

#include "sim/explore/shrink/search.h"
#include "sim/explore/steps/smaller_settings.h"

namespace ordain::shrinking {

void fewer_groups(Search& search);            // groups go, all but the one that is broken
void truncate(Search& search);                // the run ends with its violation
void halve_duration(Search& search);          // like truncate, in fewer replays
void drop_entries(Search& search);            // removes entries of "events"
void drop_faults(Search& search);             // whole faults go
void earlier_facts(Search& search);           // a fault waits for an earlier report of its fact
void isolate_one_server(Search& search);      // in place of a larger partition
void keep_one_target(Search& search);         // of a fault with several
void quiet_network(Search& search);           // noise goes
void name_noise(Search& search);              // noise that has to stay becomes single named faults
void drop_overrides(Search& search);          // answered choices go back to the generator
void fewer_nodes(Search& search);             // servers go
void fewer_operations(Search& search);        // clients ask for less
void fewer_clients(Search& search);           // the last part of fewer_operations
void thin_operations(Search& search);         // a short run at a low rate
void drop_operations(Search& search);         // of clients that have the key `only`
void drop_unused_operations(Search& search);  // those after the last one in `only`
void to_defaults(Search& search);             // configuration goes back to what is usual

// For real servers (real_servers.cc).
void end_soon_after_violation(Search& search);
void end_at_violation(Search& search);
void end_with_faults(Search& search);
void quiet_links_at_once(Search& search);
void try_fault_bursts(Search& search);
void try_short_runs(Search& search);
void start_faults_sooner(Search& search);
void start_clients_later(Search& search);
void try_other_moments(Search& search);
void try_other_seeds(Search& search);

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
// For programs: varies the seed, operations and faults.
void fewer_steps(Search& search, const CountSteps& count_steps);

}  // namespace ordain::shrinking
