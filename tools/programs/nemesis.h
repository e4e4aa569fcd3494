// The fault rules of --faults for programs. Jepsen's nemesis starts or ends a fault once in each
// interval, on average. These rules do too, and give even a short run at least one fault of a kind.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "sim/base/time.h"
#include "sim/scenario/faults/named_faults.h"
#include "sim/scenario/scenario.h"
#include "tools/programs/stored_state.h"

namespace ordain::programs {

struct ClusterDefaults;

struct Nemesis {
  FaultSelection faults;
  Duration interval;
  Duration time_limit;
  uint64_t nodes = 0;
  Duration start{};  // from which the interval and the time limit count
  // They isolate minorities, and may cover both ends of the workload. Needs the fact fault_cue.
  bool adds_short_partitions = false;
  const ClusterDefaults* cluster = nullptr;  // null: it has no maintenance faults
  bool requires_availability = false;  // "auto" then leaves out the faults that make requests fail
  EngineRules rules{};                 // of the lab that has the test
  StoredState state{};
};

// Returns the words for the file's versions and tasks, such as "admin=compact".
std::vector<std::string> defined_fault_words(const ClusterDefaults& file);

// Returns the words whose faults no run has had. `injected` is the Evidence::faults of the runs.
std::vector<std::string> untried_faults(const Scenario& scenario,
                                        const std::map<std::string, uint64_t>& injected);

// Returns whether the faults of "auto" depend on Nemesis::state.
bool needs_stored_state(const Nemesis& nemesis);

// Sets the scenario's "faults", and the "disk" and "clocks" that they need.
void add_nemesis(Value& scenario, const Nemesis& nemesis);

// Return "1s" and ["1s", "2s"], as a scenario spells them.
Value duration_value(Duration duration);
Value range_value(Duration lowest, Duration highest);

}  // namespace ordain::programs
