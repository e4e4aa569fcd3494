// Reads "regions": named sets of nodes, and the latency matrix between them.
//
//   "regions": {"east": {"nodes": ["n1", "n2"], "latency": {"east": "1ms", "west": "40ms"}},
//               "west": {"nodes": ["n3", "c1"]}}
#pragma once

#include "sim/net/network_config.h"
#include "sim/scenario/field_table.h"

namespace ordain {

inline constexpr size_t kMaxRegions = 32;

std::shared_ptr<const AnyTable> region_table();

// Adds the regions to the names in `reading`. Returns a rule for each ordered pair of regions that
// has a latency; only the rule's delay is set.
std::vector<LinkRule> read_regions(const At& at, Reading& reading);

// Puts the latencies before the network's own link rules. A rule keeps the latency of the regions
// that it spans unless it names a delay. `links` is the list that the rules were read from, or
// null.
void add_latencies(const std::vector<LinkRule>& latencies, const Value* links,
                   NetworkConfig& network, Reading& reading);

// Applies what a region's name means in the fault that was read from `text`: its servers for a
// fault of nodes, and its clients too for a fault of the network.
void apply_regions(const Value& text, const Groups& nodes, Action& action);
// That leaves an isolation with names or roles as it is. These complete it once they are bound.
bool names_region(const Value& text, const Groups& nodes);
void isolate_region(const Groups& nodes, Action& action);

}  // namespace ordain
