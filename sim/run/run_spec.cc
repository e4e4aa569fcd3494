#include "sim/run/run_spec.h"

#include <algorithm>

#include "sim/base/text.h"

namespace ordain {

std::string SettingTime::text() const { return pointer + " (" + format_duration(length) + ")"; }

Cast make_cast(const RunSpec& spec) {
  Cast out;
  std::vector<GroupSize> sizes;
  for (const GroupSpec& group : spec.groups) {
    GroupSize size{group.name, group.servers, 0, 0, group.of_groups, group.hosts, group.naming};
    size.subject = group.subject;
    size.tolerated_byzantine = group.tolerated_byzantine;
    size.refuses_misuse = group.registration.refuses_misuse;
    uint32_t unbuilt = group.of_groups ? group.servers : 0;
    std::vector<std::unique_ptr<NodeTable>> tables = group.build();
    // A protocol's own `build` may have replaced the servers of make_protocol<Server>().
    std::erase_if(size.naming.kinds, [&](const ServerKind& kind) {
      return kind.name.empty() && (tables.empty() || tables.front()->kind() != *kind.type ||
                                   tables.front()->size() != group.servers);
    });
    for (auto& table : tables) {
      if (unbuilt > 0) {
        unbuilt -= table->size();
        continue;
      }
      size.size += table->size();
      out.tables.push_back(std::move(table));
    }
    size.clients = size.size - (group.of_groups ? 0 : group.servers);
    size.clients -= static_cast<uint32_t>(group.naming.services.size());
    size.mortal_clients = std::min(group.mortal_clients, size.clients);
    sizes.push_back(std::move(size));
  }
  out.groups = number_nodes(sizes);
  const Duration handler_time = spec.limits.handler_time;
  out.groups.set_handler_time(handler_time.ns > 0 ? handler_time : kHandlerTime);
  return out;
}

Groups number_nodes(const std::vector<GroupSize>& sizes) {
  std::vector<Group> groups;
  std::vector<Host> hosts;
  uint32_t first = 0;
  for (const GroupSize& size : sizes) {
    Group group{size.name, first, size.servers, size.clients, size.size};
    group.naming = size.naming;
    group.subject = size.subject;
    group.tolerated_byzantine = size.tolerated_byzantine;
    group.refuses_misuse = size.refuses_misuse;
    group.mortal_clients = size.mortal_clients;
    if (size.of_groups) {
      group.parties = size.servers;
      for (const Group& party : groups) group.party_begins.push_back(party.first);
    }
    for (uint32_t i = 0; i < size.hosts.size(); ++i) {
      while (hosts.size() <= size.hosts[i])
        hosts.push_back({"host" + std::to_string(hosts.size() + 1), {}});
      hosts[size.hosts[i]].nodes.push_back(NodeId(first + i));
    }
    groups.push_back(std::move(group));
    first += size.size;
  }
  return Groups(std::move(groups), std::move(hosts));
}

}  // namespace ordain
