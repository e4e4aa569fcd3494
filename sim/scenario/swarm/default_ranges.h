// The ranges (swarm_ranges.h) by which the default swarm varies all but faults: the cluster's size,
// the workload, the run's length, BUGGIFY points and the protocol's settings.
#pragma once

#include "sim/scenario/faults/common_tolerance.h"

namespace ordain::default_swarm {

// Returns only values that are valid for the scenario and rule out no fault, and restricts `common`
// to them. `written` is the scenario's tree as its author wrote it.
Value default_ranges(const Scenario& scenario, const Value& written, const Registry& registry,
                     CommonTolerance& common);

// Returns whether a property has limits that hold only for the scenario's own settings and length.
bool has_timing_demands(const Scenario& scenario, const Registry& registry);

// Returns the `--set` options that make a run's clients keep reading during an outage, or nothing
// if the default swarm may not choose them. `drawn` is a sample of `scenario`.
//
// Each client stays with one server, mostly reads, and soon gives an operation up. Such a load can
// leave any backlog, so the run checks only safety.
std::vector<std::string> reading_clients(const Scenario& scenario, const Scenario& drawn,
                                         const Registry& registry);

// Returns the scenario's "clients" with those of the changes that it leaves open, or nothing if the
// default swarm may not choose them.
std::optional<Value> changed_clients(const Scenario& scenario, const Scenario& drawn,
                                     const Registry& registry, const Value& changes);

// Returns the changes that make clients send their next request almost at once.
Value busy_clients(Duration duration);

// Returns whether `drawn` is valid with these `--set` options, and still tolerates all its faults.
bool keeps_tolerance(const Scenario& drawn, const std::vector<std::string>& settings,
                     const Registry& registry);

}  // namespace ordain::default_swarm
