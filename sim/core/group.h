// Nodes that run one protocol together, and what they call each other.
//
// A protocol is written for one group: its servers are numbered from 0, its clients come after
// them, and then whatever else it brings. Messages, facts and properties name nodes by these
// numbers. The world numbers all of its nodes through, group after group; where a node's effects
// and observations pass between the two, and only there, numbers are translated.
//
// Whoever speaks to a group from outside (a client of several, a coordinator) has a number in it,
// too, above all of its own: it is answered like a client.
//
// The servers of a group may be groups themselves, its *parties*: sites that are replicated,
// shards. Then only its clients are nodes of its own. What is sent to a party goes to each of its
// servers, and what any of them says comes from the party.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sim/base/id.h"
#include "sim/base/time.h"
#include "sim/base/type_name.h"

namespace ordain {

// The default CPU time for one call of a handler, beyond which it violates no_hang.
inline constexpr Duration kHandlerTime = seconds(5);
// For handlers whose work grows with the data, as far as their protocol's own limits allow.
inline constexpr Duration kDataHandlerTime = seconds(600);

class Payload;
struct DeclaredNumbers;
struct StoryWords;

// Its address identifies the type, which may be incomplete, and may share its name with another.
template <class N>
inline constexpr std::string_view kNodeType = type_name<N>();

// The servers of one type.
struct ServerKind {
  std::string name;                        // "shard"; empty for the type of make_protocol<Server>()
  const std::string_view* type = nullptr;  // a kNodeType
  std::optional<uint32_t> count{};         // none: it gets the rest of the scenario's "nodes"
  std::vector<NodeId> nodes{};             // in the group's numbers; a Protocol has none
  bool (*handles)(const Payload& message) = nullptr;  // of a named kind
};

// Returns the nodes of the kind with this type. Throws std::invalid_argument if there is none.
const std::vector<NodeId>& servers_of_type(const std::vector<ServerKind>& kinds,
                                           const std::string_view& type);

// The names of a group's nodes, for protocols whose nodes already have names of their own.
struct NodeNaming {
  bool from_zero = false;  // the servers are n0, n1, ...; sentences use these names as they are
  // The nodes behind the clients. No fault targets them, and the liveness phase keeps them.
  std::vector<std::string> services{};
  // The host names of real servers, such as etcd1; empty if the servers are numbered.
  std::vector<std::string> servers{};
  bool loses_power = false;  // sentences say so for a crash, since a program can crash by itself
  std::shared_ptr<const StoryWords> words{};           // of the last group, if it has a story
  uint32_t first_story_client = 0, story_clients = 0;  // in the group's numbers
  std::shared_ptr<const DeclaredNumbers> numbers{};    // internal; may be null
  std::vector<ServerKind> kinds{};                     // in the order of their nodes; may be empty
};

// What a group tests: a native protocol, programs under a Maelstrom workload, or a cluster file.
enum class TestSubject : uint8_t { protocol, workload, cluster };

struct Group {
  static constexpr uint32_t kEverybody = uint32_t{1} << 30;

  std::string name;  // "shard2"; empty in a world of one group
  uint32_t first = 0;
  uint32_t servers = 0;
  uint32_t clients = 0;        // that have names: c1, c2, ...
  uint32_t size = kEverybody;  // nodes of its own: servers, clients and others
  uint32_t parties = 0;        // so many of its servers are groups: the first of the world
  std::vector<uint32_t> party_begins{};  // the first node of each
  NodeNaming naming{};
  TestSubject subject = TestSubject::protocol;
  uint32_t tolerated_byzantine = 0;  // known in a Cast and in a world
  bool refuses_misuse = false;       // likewise; a handler that misuses its context fails the run
  uint32_t mortal_clients = 0;       // likewise; its first clients, which die if they lack a disk

  bool has(NodeId node) const { return node.value - first < size; }
  // The group's number for a node of the world, and the node that it calls so (of a party, its
  // first). Both require one.
  NodeId inside(NodeId node) const {
    return has(node) ? NodeId(node.value - first + parties) : outsider(node);
  }
  NodeId outside(NodeId number) const {
    const uint32_t own = number.value - parties;
    if (own < size) return NodeId(own + first);
    return NodeId(parties == 0 ? number.value - size : party_begins[number.value]);
  }
  uint32_t own_servers() const { return servers - parties; }
  bool is_mortal(NodeId node) const { return node.value - first - own_servers() < mortal_clients; }

  NodeId outsider(NodeId node) const;
};

// Nodes that stand on one machine, each for a group of its own: they crash, pause and lose their
// links together, and have one clock.
struct Host {
  std::string name;  // "host1"
  std::vector<NodeId> nodes;
};

// A named set of servers and clients at one location.
struct Region {
  std::string name;  // "east"
  std::vector<NodeId> nodes;
};

// The groups of a world, in the order of their nodes.
class Groups {
 public:
  // One of so many servers, to which everybody else belongs as well.
  Groups(uint32_t servers = 0) : groups_{{"", 0, servers}} {}
  explicit Groups(std::vector<Group> groups, std::vector<Host> hosts = {})
      : groups_(std::move(groups)), hosts_(std::move(hosts)) {}

  uint16_t size() const { return static_cast<uint16_t>(groups_.size()); }
  const Group& operator[](uint16_t number) const { return groups_[number]; }
  std::vector<Group>::const_iterator begin() const { return groups_.begin(); }
  std::vector<Group>::const_iterator end() const { return groups_.end(); }

  TestSubject subject() const;  // of the first group that runs programs, if there is one
  bool is_cluster_file() const { return subject() == TestSubject::cluster; }
  uint16_t of(NodeId node) const;       // the group that it belongs to
  std::vector<NodeId> servers() const;  // of all groups
  std::vector<NodeId> clients() const;

  bool is_server(NodeId node) const {
    const Group& group = groups_[of(node)];
    return group.inside(node).value < group.servers;
  }

  // What people call a node: "n3", "c1", "shard2.n1"; "-" for none. And back.
  std::string name(NodeId node) const;
  std::optional<NodeId> find(std::string_view name) const;
  std::optional<uint16_t> find_group(std::string_view name) const;

  // Returns the servers of a kind in every group, or in one for "east.shard"; else nothing.
  std::vector<NodeId> find_kind(std::string_view name) const;
  std::string_view kind_of(NodeId node) const;  // empty unless it is of a named kind
  std::vector<std::string> kind_names() const;
  std::string kinds_text() const;  // "locks: n1; shard: n2 to n4", or "" without named kinds

  // Returns null without a story.
  const StoryWords* words() const {
    return groups_.empty() ? nullptr : groups_.back().naming.words.get();
  }

  const std::vector<Host>& hosts() const { return hosts_; }
  // The first node on the machine of this one, itself where it has a machine of its own.
  NodeId first_on_host(NodeId node) const;
  // With everybody who stands on a machine with one of them; sorted.
  std::vector<NodeId> whole_hosts(std::vector<NodeId> nodes) const;

  // Only a scenario's groups have regions; a world gets them as link rules and lists of nodes.
  const std::vector<Region>& regions() const { return regions_; }
  void set_regions(std::vector<Region> regions) { regions_ = std::move(regions); }
  const Region* find_region(std::string_view name) const;  // null if there is none

  // The CPU time that one call of a handler may take.
  Duration handler_time() const { return handler_time_; }
  void set_handler_time(Duration time) { handler_time_ = time; }

 private:
  std::vector<Group> groups_;
  std::vector<Host> hosts_;
  std::vector<Region> regions_;
  Duration handler_time_ = kForever;
};

}  // namespace ordain
