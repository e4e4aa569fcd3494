#include "sim/world/driver_node.h"

namespace ordain {
namespace {

// Only a fact's writer knows which of its words are nodes.
struct FirstWrittenNode final : NodeNames {
  std::string name(NodeId node) const override {
    if (!first.valid()) first = node;
    return "";
  }
  mutable NodeId first = kNoNode;
};

}  // namespace

NodeId driver_node(const Groups& groups) {
  if (groups.size() != 1) return kNoNode;
  const Group& group = groups[0];
  const std::vector<std::string>& services = group.naming.services;
  const bool has_one =
      group.subject == TestSubject::workload && !services.empty() && services.back() == kDriverName;
  return has_one ? NodeId(group.size - 1) : kNoNode;
}

void spare_driver_links(const Groups& groups, NetworkConfig& network) {
  const NodeId driver = driver_node(groups);
  if (!driver.valid()) return;
  uint32_t settings = 0;
  for (const char* key : {"loss", "duplicate", "corrupt", "bursts", "queue"}) {
    settings |= setting_bit<LinkConfig>(key);
  }
  network.links.push_back({{driver}, {}, {}, 0, settings});
  network.links.push_back({{}, {driver}, {}, 0, settings});
}

NodeId targeted_reporter(const Groups& groups, const FactEvent& event) {
  if (event.speaker != driver_node(groups)) return event.speaker;
  const FirstWrittenNode names;
  std::string unused;
  JsonWriter writer(unused, &names);
  event.fact.write_json(writer);
  return names.first;
}

}  // namespace ordain
