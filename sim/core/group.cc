#include "sim/core/group.h"

#include <algorithm>
#include <stdexcept>

#include "sim/base/strings.h"
#include "sim/base/text.h"

namespace ordain {

const std::vector<NodeId>& servers_of_type(const std::vector<ServerKind>& kinds,
                                           const std::string_view& type) {
  for (const ServerKind& kind : kinds) {
    if (kind.type == &type) return kind.nodes;
  }
  const std::string name(type);
  throw std::invalid_argument(name + " is no kind of server of this protocol; add it with " +
                              "add_servers<" + name + ">()");
}

NodeId Group::outsider(NodeId node) const {
  if (parties == 0) return NodeId(node.value + size);
  const auto after = std::upper_bound(party_begins.begin(), party_begins.end(), node.value);
  return NodeId(static_cast<uint32_t>(after - party_begins.begin()) - 1);
}

uint16_t Groups::of(NodeId node) const {
  const auto after =
      std::upper_bound(groups_.begin(), groups_.end(), node.value,
                       [](uint32_t value, const Group& group) { return value < group.first; });
  return static_cast<uint16_t>(after - groups_.begin() - 1);
}

std::string Groups::name(NodeId node) const {
  if (!node.valid()) return "-";
  const Group& group = groups_[of(node)];
  const uint32_t number = group.inside(node).value;
  const std::string prefix = group.name.empty() ? "" : group.name + '.';
  if (number < group.servers) {
    const auto& hosts = group.naming.servers;
    if (number < hosts.size()) return prefix + hosts[number];
    return prefix + 'n' + std::to_string(group.naming.from_zero ? number : number + 1);
  }
  const uint32_t service = number - group.servers - group.clients;
  if (service < group.naming.services.size()) return prefix + group.naming.services[service];
  return prefix + 'c' + std::to_string(number - group.servers + 1);
}

std::optional<uint16_t> Groups::find_group(std::string_view name) const {
  for (uint16_t i = 0; i < size(); ++i) {
    if (groups_[i].name == name) return i;
  }
  return std::nullopt;
}

std::optional<NodeId> Groups::find(std::string_view name) const {
  const size_t point = name.find('.');
  const auto group = find_group(point == name.npos ? "" : name.substr(0, point));
  if (!group) return std::nullopt;
  if (point != name.npos) name.remove_prefix(point + 1);
  const Group& members = groups_[*group];
  const auto& hosts = members.naming.servers;
  const auto& services = members.naming.services;
  for (uint32_t i = 0; i < hosts.size() && i < members.servers; ++i) {
    if (hosts[i] == name) return members.outside(NodeId(i));
  }
  for (uint32_t i = 0; i < services.size(); ++i) {
    if (services[i] == name) return members.outside(NodeId(members.servers + members.clients + i));
  }
  if (!hosts.empty() && name.starts_with('n')) return std::nullopt;
  if (name.size() < 2 || name[1] < '0' || name[1] > '9') return std::nullopt;
  if (name[1] == '0' && name.size() > 2) return std::nullopt;
  std::optional<uint64_t> number = parse_u64(name.substr(1));
  if (number && name[0] == 'n' && members.naming.from_zero) ++*number;
  const uint32_t count = name[0] == 'n'   ? members.own_servers()
                         : name[0] == 'c' ? members.clients
                                          : 0;
  if (!number || *number == 0 || *number > count) return std::nullopt;
  const uint32_t before = name[0] == 'n' ? 0 : members.servers;
  return members.outside(NodeId(before + static_cast<uint32_t>(*number) - 1));
}

std::vector<NodeId> Groups::find_kind(std::string_view name) const {
  std::vector<NodeId> out;
  for (const Group& group : groups_) {
    for (const ServerKind& kind : group.naming.kinds) {
      if (kind.name.empty() || (name != kind.name && name != group.name + '.' + kind.name))
        continue;
      for (const NodeId node : kind.nodes) out.push_back(group.outside(node));
    }
  }
  return out;
}

std::string_view Groups::kind_of(NodeId node) const {
  const Group& group = groups_[of(node)];
  for (const ServerKind& kind : group.naming.kinds) {
    if (is_listed(group.inside(node), kind.nodes)) return kind.name;
  }
  return "";
}

std::vector<std::string> Groups::kind_names() const {
  std::vector<std::string> out;
  for (const Group& group : groups_) {
    for (const ServerKind& kind : group.naming.kinds) {
      if (!kind.name.empty() && !is_listed(kind.name, out)) out.push_back(kind.name);
    }
  }
  return out;
}

std::string Groups::kinds_text() const {
  std::vector<std::string> out;
  for (const Group& group : groups_) {
    for (const ServerKind& kind : group.naming.kinds) {
      if (kind.name.empty() || kind.nodes.empty()) continue;
      out.push_back(kind.name + ": " + name(group.outside(kind.nodes.front())));
      if (kind.nodes.size() == 1) continue;
      out.back() +=
          (kind.nodes.size() == 2 ? ", " : " to ") + name(group.outside(kind.nodes.back()));
    }
  }
  return join(out, "; ");
}

TestSubject Groups::subject() const {
  for (const Group& group : groups_) {
    if (group.subject != TestSubject::protocol) return group.subject;
  }
  return TestSubject::protocol;
}

std::vector<NodeId> Groups::servers() const {
  std::vector<NodeId> out;
  for (const Group& group : groups_) {
    for (uint32_t i = 0; i < group.own_servers(); ++i) out.push_back(NodeId(group.first + i));
  }
  return out;
}

std::vector<NodeId> Groups::clients() const {
  std::vector<NodeId> out;
  for (const Group& group : groups_) {
    const uint32_t first = group.first + group.own_servers();
    for (uint32_t i = 0; i < group.clients; ++i) out.push_back(NodeId(first + i));
  }
  return out;
}

const Region* Groups::find_region(std::string_view name) const {
  for (const Region& region : regions_) {
    if (region.name == name) return &region;
  }
  return nullptr;
}

NodeId Groups::first_on_host(NodeId node) const {
  for (const Host& host : hosts_) {
    if (std::find(host.nodes.begin(), host.nodes.end(), node) != host.nodes.end())
      return host.nodes.front();
  }
  return node;
}

std::vector<NodeId> Groups::whole_hosts(std::vector<NodeId> nodes) const {
  if (hosts_.empty()) return nodes;
  std::vector<NodeId> out;
  for (const Host& host : hosts_) {
    const bool struck = std::any_of(host.nodes.begin(), host.nodes.end(), [&](NodeId node) {
      return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
    });
    if (struck) out.insert(out.end(), host.nodes.begin(), host.nodes.end());
  }
  out.insert(out.end(), nodes.begin(), nodes.end());
  std::sort(out.begin(), out.end());
  out.erase(std::unique(out.begin(), out.end()), out.end());
  return out;
}

}  // namespace ordain
