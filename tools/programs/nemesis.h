// The fault rules that --nemesis stands for. Jepsen's nemesis starts or ends a fault once in each
// interval, on average. These rules do too, and give even a short run at least one fault of a kind.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sim/base/time.h"
#include "sim/scenario/value.h"

namespace ordain::programs {

struct ClusterDefaults;

struct Nemesis {
  std::vector<std::string> faults;  // of nemesis_names()
  Duration interval;
  Duration time_limit;
  uint64_t nodes = 0;
  Duration start{};  // from which the interval and the time limit count
  // "kill" stops only the process. Otherwise it is a power loss, as in earlier versions.
  bool kills_processes = false;
  // They isolate minorities, and may cover both ends of the workload. Needs the fact fault_cue.
  bool adds_short_partitions = false;
  const ClusterDefaults* cluster = nullptr;  // null: it has no maintenance faults
  bool requires_availability = false;  // "auto" then leaves out the faults that make requests fail
};

std::vector<std::string> nemesis_names();
// Also returns "reset", the maintenance faults, and their forms with the file's versions and tasks.
std::vector<std::string> nemesis_names(const ClusterDefaults& file);
// Returns the "damage" of a fault for "bitflip" or "truncate", which may end with "=GLOB".
std::optional<Value> nemesis_damage(const std::string& word);
// Returns what is wrong with that GLOB, or null.
const char* nemesis_pattern_problem(const std::string& word);
bool is_disk_nemesis(const std::string& word);

// Sets the scenario's "faults", and the "disk" and "clocks" that they need.
void add_nemesis(Value& scenario, const Nemesis& nemesis);

// Return "1s" and ["1s", "2s"], as a scenario spells them.
Value duration_value(Duration duration);
Value range_value(Duration lowest, Duration highest);

}  // namespace ordain::programs
