// What a fault does, and to whom: the struct of each kind. fault_table.h has the properties of the
// kinds, and tools/docs/architecture.md says how to add one.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <type_traits>
#include <variant>
#include <vector>

#include "sim/base/describe.h"
#include "sim/base/id.h"
#include "sim/core/program_machine.h"
#include "sim/disk/disk_config.h"
#include "sim/net/network_config.h"

namespace ordain {

// Resolved when the rule strikes. "leader" is the node that has reported the group's LeaderFact
// with the highest term, if it is up. `writing` is one server whose disk is at a write: a rule that
// aims at it strikes more often the more is written, and never between writes. `majority` and
// `minority` are random sets of that size. `reporter` is whoever reported the fact that set the
// fault off. `any_client` is one client that is up.
BOOST_DEFINE_ENUM_CLASS(TargetKind, nodes, leader, follower, followers, any, majority, minority,
                        crashed, paused, writing, all, reporter, any_client)

// A group by its number, where a world has several.
inline constexpr uint16_t kAnyGroup = 0xFFFF;

struct Target {
  TargetKind kind = TargetKind::all;
  std::vector<NodeId> nodes;  // of kind nodes
  // Whose leader, minority, ...: by default that of the fact that set the fault off, else one that
  // is drawn for each strike. Those who are crashed or paused, and all, are so in any group.
  uint16_t group = kAnyGroup;
  // Of "any of east": the region's name, and its nodes, to which the choice is restricted.
  std::string region{};
  std::vector<NodeId> within{};
};

// symmetric  the groups cannot reach each other
// one_way    nothing from `target` to `other`
// isolate    `target` on one side, everybody else on the other
// bridge     two halves that meet only in `target` (one node)
// ring       each node reaches only its two neighbours
// random     a shape drawn from the above each time
BOOST_DEFINE_ENUM_CLASS(PartitionShape, symmetric, one_way, isolate, bridge, ring, random)

BOOST_DEFINE_ENUM_CLASS(ClockChange, jump, drift, freeze, thaw)

BOOST_DEFINE_ENUM_CLASS(MaintenanceKind, terminate, rolling_restart, upgrade, admin)

struct MessageFault;  // message_fault.h

struct ActionText {
  std::string_view name;
  std::string_view about;
  std::string_view noun;       // for one strike of it; the nodes that it struck follow
  std::string_view in_vain{};  // why a strike changed nothing, where that can be
};

// A kind has its `target`, and one that is about links their `other` end. One that lasts() can be
// undone by itself.
namespace faults {

struct Crash {
  static constexpr ActionText kText{"crash",
                                    "the node stops and loses all state that is not on its disk",
                                    "the crash of ", "the node was already down"};
  Target target{};
  std::optional<FileDamage> damage{};  // to each target's files while it is down
  // The receivers that miss the target's last messages: `all`, `nodes`, or `any` for a sampled set.
  std::optional<Target> unsent_to{};
  bool lasts() const { return true; }
};

// Code that looks for a Crash also finds a Kill.
struct Kill : Crash {
  static constexpr ActionText kText{
      "kill", "the node's process stops, but its machine keeps running and loses no write",
      "the kill of ", "the node was already down"};
};

struct Restart {
  static constexpr ActionText kText{"restart", "a crashed node recovers from its disk",
                                    "the restart of ", "the node was up"};
  Target target{};
};

struct Pause {
  static constexpr ActionText kText{"pause", "the node is paused and keeps its state (a GC stall)",
                                    "the pause of ", "the node was down or already paused"};
  Target target{};
  bool lasts() const { return true; }
};

struct Resume {
  static constexpr ActionText kText{"resume",
                                    "a paused node resumes and handles its pending events",
                                    "the end of the pause of ", "the node was not paused"};
  Target target{};
};

struct Slow {
  static constexpr ActionText kText{"slow", "the node handles messages slowly", "the slowdown of ",
                                    "the node handled no message and no task meanwhile"};
  Target target{};
  Duration service_time{};  // of each message
  Ratio speed{};            // of its processors; 0: not said, and then half
  bool lasts() const { return true; }
};

struct Wipe {
  static constexpr ActionText kText{
      "wipe", "the disk of a crashed node loses all its data", "the loss of the disk of ",
      "only a crashed node's disk can be wiped, and its budget must allow it"};
  Target target{};
};

struct Disk {
  static constexpr ActionText kText{
      "disk", "changes the named settings of a node's disk", "the change of the disk of ",
      "the node has no disk, did not use it meanwhile, or its disk had these settings already"};
  Target target{};
  DiskConfig config{};
  uint32_t settings = kEverySetting;  // those of `config` that the fault changes
  bool lasts() const { return true; }
};

struct Clock {
  static constexpr ActionText kText{"clock", "a clock jumps, drifts or stops",
                                    "the change of the clock of ",
                                    "the clock was in that state already"};
  Target target{};
  ClockChange change = ClockChange::jump;
  int64_t low = 0, high = 0;  // drawn from: a jump in ns, a drift in parts per million
  bool lasts() const { return change == ClockChange::drift || change == ClockChange::freeze; }
};

struct Partition {
  static constexpr ActionText kText{"partition", "nodes cannot reach each other", "the partition",
                                    "no message was sent across it"};
  Target target{};  // the side that is cut off
  Target other{};
  PartitionShape shape = PartitionShape::isolate;
  std::vector<std::vector<NodeId>> groups{};  // symmetric: who stands together
  bool lasts() const { return true; }
};

struct Heal {
  static constexpr ActionText kText{"heal", "every partition ends", "the end of all partitions",
                                    "no partition was in force"};
};

struct Hold {
  static constexpr ActionText kText{"hold", "messages on these links are held until their release",
                                    "the hold on messages from ",
                                    "no message was on these links meanwhile"};
  Target target{};
  Target other{};
  std::shared_ptr<const MessageFault> messages{};  // null: it holds whole links
  bool lasts() const { return true; }
};

struct Release {
  static constexpr ActionText kText{"release",
                                    "every hold ends, and the held messages are delivered",
                                    "the release of the held messages", "no link was held"};
};

struct Link {
  static constexpr ActionText kText{
      "link", "changes the named settings of links", "the change of the links from ",
      "no message was sent on these links meanwhile, or they had these settings already"};
  Target target{};
  Target other{};
  LinkConfig config{};
  uint32_t settings = kEverySetting;  // those of `config` that the fault changes
  // If set, the fault drops, delays or duplicates these messages, and changes no setting.
  std::shared_ptr<const MessageFault> messages{};
  bool lasts() const { return true; }
};

// An administrator's work on real servers (maintenance.h).
struct Maintenance {
  MaintenanceKind kind = MaintenanceKind::terminate;
  Target target{};
  std::string name{};  // of a version or an admin task
};

// Parks one thread of a program.
struct Stall {
  Target target{};
  StallSite site{};  // empty: threads stall at sampled sites until the faults end
  uint32_t nth = 1;
};

// Lets the seed switch a program's threads until the faults end.
struct Switch {
  Target target{};
};

// Makes servers faulty for the rest of the run.
struct Byzantine {
  enum class Behaviour : uint8_t { equivocate, omit, lie, replay };
  BOOST_DESCRIBE_NESTED_ENUM(Behaviour, equivocate, omit, lie, replay)
  // How many servers the target `any` stands for. All but the first include those that are faulty.
  enum class Amount : uint8_t { count, tolerated, up_to_tolerated, one_too_many };

  Target target{};
  Amount amount = Amount::count;
  uint32_t count = 1;
  // Those that are sampled. Unset: none in a story or with `twins`, and otherwise all.
  std::optional<std::vector<Behaviour>> behaviours{};
  // Empty, or the peers of the first copy and those of its twin. All others talk to both.
  std::vector<std::vector<NodeId>> twins{};
};

using Any = std::variant<Crash, Restart, Pause, Resume, Slow, Wipe, Disk, Clock, Partition, Heal,
                         Hold, Release, Link, Kill, Maintenance, Stall, Byzantine, Switch>;

}  // namespace faults

// One of those kinds, and what can be asked of any.
class Action {
 public:
  Action();  // everybody crashes
  template <class Kind>
  requires boost::mp11::mp_contains<faults::Any, Kind>::value Action(Kind kind)
      : kind_(std::move(kind)) {}
  // Not inline: each is a case for every kind.
  Action(const Action&);
  Action(Action&&) noexcept;
  Action& operator=(const Action&);
  Action& operator=(Action&&) noexcept;
  ~Action();

  const ActionText& text() const;
  bool lasts() const;
  // Null where the kind has none.
  Target* target();
  Target* other();
  const Target* target() const { return const_cast<Action*>(this)->target(); }
  const Target* other() const { return const_cast<Action*>(this)->other(); }

  // Null if it is another.
  template <class Kind>
  const Kind* as() const {
    return const_cast<Action*>(this)->as<Kind>();
  }
  template <class Kind>
  Kind* as() {
    if constexpr (std::is_same_v<Kind, faults::Crash>) {
      if (auto* kill = std::get_if<faults::Kill>(&kind_)) return kill;
    }
    return std::get_if<Kind>(&kind_);
  }
  const faults::Any& kind() const { return kind_; }

 private:
  faults::Any kind_;
};

}  // namespace ordain
