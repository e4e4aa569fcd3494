#include "protocols/sharding/registration.h"

#include "sim/base/strings.h"
#include "sim/check/by_node.h"
#include "sim/scenario/codec_model.h"

namespace ordain::sharding {

std::shared_ptr<const Table<RingChange>> change_table() {
  static const auto table =
      Table<RingChange>("ring change")
          .range("after", &RingChange::after_low, &RingChange::after_high,
                 "the delay after the previous change completes, or after the start")
          .no_time_scale()
          .at_least(Duration{})
          .field("join", &RingChange::join, "the servers that join the ring")
          .field("leave", &RingChange::leave, "the servers that leave the ring")
          .share();
  return table;
}

std::vector<Problem> check_changes(const ClusterPlan& plan, std::vector<NodeId> first,
                                   const std::vector<RingChange>& changes, uint32_t fewest) {
  std::vector<Problem> problems;
  std::vector<NodeId> members;
  const auto join = [&](const std::vector<NodeId>& nodes, const std::string& place) {
    for (const NodeId node : nodes) {
      if (node.value >= plan.servers) {
        problems.push_back({place, "only servers can be on the ring",
                            "n1 to n" + std::to_string(plan.servers), ""});
      } else if (is_listed(node, members)) {
        problems.push_back({place, name_of(node) + " is already on the ring", "", ""});
      } else {
        members.push_back(node);
      }
    }
  };
  const auto check_size = [&](const std::string& place) {
    if (members.size() >= fewest) return;
    problems.push_back({place, "this leaves " + std::to_string(members.size()) + " on the ring",
                        std::to_string(fewest) + " or more",
                        R"(raise "nodes", which also counts the servers that join later)"});
  };
  for (NodeId node(0); first.empty() && node.value < plan.servers; ++node.value)
    members.push_back(node);
  join(first, "/members");
  check_size("/members");
  for (size_t i = 0; i < changes.size(); ++i) {
    const std::string place = "/changes/" + std::to_string(i);
    for (const NodeId node : changes[i].leave) {
      if (!is_listed(node, members))
        problems.push_back({place + "/leave", name_of(node) + " is not on the ring", "", ""});
    }
    carry_out({{}, {}, {}, changes[i].leave}, members);
    join(changes[i].join, place + "/join");
    check_size(place);
  }
  return problems;
}

}  // namespace ordain::sharding
