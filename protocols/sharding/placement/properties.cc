#include "protocols/sharding/placement/properties.h"

#include <algorithm>

#include "protocols/sharding/placement/bounded_loads.h"
#include "sim/check/by_node.h"

namespace ordain::placement {

void MinimalDisruption::on(const Placed& placed, const FactEvent& at, Report& report) {
  if (!placed.minimal || placed.needless == 0) return;
  report.violated(name(),
                  std::string(enum_name(placed.method)) + " moves " +
                      std::to_string(placed.needless) +
                      " requests between servers that neither joined nor left",
                  at);
}

void Balanced::on(const Placed& placed, const FactEvent& at, Report& report) {
  const uint32_t percent = placed.method == Method::bounded ? bound : most;
  const uint64_t allowed = capacity(of.requests, of.servers, percent);
  if (placed.most <= allowed) return;
  report.violated(name(),
                  std::string(enum_name(placed.method)) + " assigns " +
                      std::to_string(placed.most) + " of " + std::to_string(of.requests) +
                      " requests to one of " + std::to_string(of.servers) +
                      " servers; the limit is " + std::to_string(allowed),
                  at);
}

void EverybodyOwns::on(const Joined& joined, const FactEvent& at, Report& report) {
  if (joined.tokens > 0) return;
  report.violated(name(), name_of(joined.node) + " is on the ring without a token", at);
}

void DistinctHosts::on(const ReplicaPlaced& placed, const FactEvent& at, Report& report) {
  if (placed.place == 1) hosts.clear();
  if (members.count(placed.host) > 0) hosts.insert(placed.host);
  const size_t needed = std::min<size_t>(replicas, members.size());
  if (placed.place < placed.of || hosts.size() >= needed) return;
  report.violated(name(),
                  "the replicas of k" + std::to_string(placed.key) + " are on " +
                      std::to_string(hosts.size()) + " of the ring's members instead of " +
                      std::to_string(needed),
                  at);
}

}  // namespace ordain::placement
