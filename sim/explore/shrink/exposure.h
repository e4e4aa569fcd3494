// How much a run's faults demanded of the protocol: how long they lasted, how many nodes they held
// at once, and how closely crashes followed each other. A protocol may be correct only up to the
// exposure that its scenario has, so a shrunk run must not exceed it.
#pragma once

#include <map>
#include <set>
#include <string>

#include "sim/scenario/scenario.h"

namespace ordain::shrinking {

struct Exposure {
  std::map<std::string, Duration> longest;  // by action: "crash", "partition"
  std::set<std::string> never_undone;       // actions in force at the end, with no time limit
  std::map<std::string, uint64_t> at_once;  // affected nodes, by action and shape of partition
  std::set<std::string> on_first_server;    // "crash" and "pause", if they hit a group's n1
  bool majority_down = false;               // some group had at most half of its servers running
  Duration shortest_recovery = kForever;    // from a restart to a timed crash of another node
};

// Requires that `result` is the run of `scenario`.
Exposure exposure_of(const Scenario& scenario, const RunResult& result);

// Adds by how many a group's Byzantine servers exceed its tolerance: alone, and together with the
// servers that crash. A smaller cluster tolerates fewer.
void add_byzantine_excess(const Scenario& scenario, const Registry& registry,
                          const RunResult& result, Exposure& exposure);

// Notes a partition that the protocol does not tolerate, unless the separated nodes are down when
// it ends. With such a crash, it only loses their last messages, as an interrupted broadcast does.
void add_untolerated_partitions(const Scenario& scenario, const Registry& registry,
                                const RunResult& result, Exposure& exposure);

// Adds what the rules of the scenario and of its swarm permit, whether or not a run drew it.
void add_permitted(const Scenario& scenario, Exposure& exposure);

// Whether a fault struck after a restart and may have waited for the end of that recovery: it waits
// for the fact that ends a recovery, the restart itself triggered it, or it stops a node and had
// never been triggered before.
bool has_chained_faults(const Scenario& scenario, const Registry& registry,
                        const RunResult& result);

}  // namespace ordain::shrinking
