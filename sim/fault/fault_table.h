// The table of all kinds of fault. Code asks a kind's row, and names its struct (action.h) only to
// read the fields.
#pragma once

#include <span>

#include "sim/fault/message_fault.h"
#include "sim/fault/node_condition.h"

namespace ordain {

BOOST_DEFINE_ENUM_CLASS(FaultKind, crash, restart, pause, resume, slow, wipe, disk, clock,
                        partition, heal, hold, release, link, kill, drop, delay, duplicate, reset,
                        lie, terminate, rolling_restart, upgrade, admin, stall, byzantine,
                        thread_switch)

// What a fault's target stands for.
enum class FaultScope : uint8_t {
  nodes,     // each node
  machines,  // each machine once, by its first node
  programs,  // their programs, on which it acts later, whatever their state is now
  links,     // one end of some links
  cluster,   // one side of a partition, if there is a target
};

// What a node must be or have for a fault to affect it.
struct NodeNeeds {
  bool disk = false, down = false, up = false, power = false;
  bool paused = false, unpaused = false, honest = false;
  friend bool operator==(const NodeNeeds&, const NodeNeeds&) = default;
};

// The kinds of run that can inject a fault. `programs` are those of --bin.
struct FaultSupport {
  bool protocols = true, programs = true, clusters = true;
  bool live = true;            // unless its rule selects single messages
  bool workers = false;        // of a job, which share one machine
  std::string_view instead{};  // the suggestion where it is refused
};

// What a fault disturbs.
enum class FaultHarm : uint8_t {
  none,      // it only ends other faults
  messages,  // what arrives, and when
  speed,     // a node runs late, and loses nothing
  process,   // a node may lose its memory
  other,
};

// The member of a protocol's Tolerance that covers a kind. With `by_fields`, it depends on what the
// fault changes.
enum class ToleratedWith : uint8_t {
  never,
  always,
  by_fields,
  loss,
  duplication,
  long_delays,
  partitions,
  pauses,
  crashes,
  slow_nodes
};

// What a shrunk failure of programs is said to need. A `forced_stop` is a clean restart whose
// server ignores the signal until it is killed.
BOOST_DEFINE_ENUM_CLASS(NeededFault, power_loss, kill, forced_stop, clean_restart, upgrade,
                        admin_task, wiped_disk, damaged_file, disk_fault, partition, pause,
                        thread_stall, thread_switch, slowdown, clock_change, clock_skew,
                        message_fault)

// How a run's summary counts a kind.
struct FaultCounting {
  static constexpr uint8_t kUnranked = UINT8_MAX;
  std::string_view noun{};   // empty: its name
  uint8_t rank = kUnranked;  // the most disruptive kinds come first
};

struct FaultRow {
  FaultKind kind{};
  ActionText text{};
  FaultScope scope = FaultScope::nodes;
  NodeNeeds needs{};
  bool lasts = false;                   // it may have a duration
  std::optional<FaultKind> ended_by{};  // the fault that ends it sooner
  FaultSupport support{};
  bool servers_only = false;
  bool is_permanent = false;  // it outlasts healing, needs no trigger, and does not recur
  std::optional<MessageEffect> selects{};  // what it does to the messages that match its pattern
  FaultHarm harm = FaultHarm::other;
  ToleratedWith tolerance = ToleratedWith::never;
  FaultCounting counted{};
  std::optional<NeededFault> needed_as{};  // required of a harmful kind that programs support

  // Such a fault counts against max_down.
  constexpr bool takes_node_down() const { return ended_by == FaultKind::restart; }
  // The node goes down at once, without a chance to clean up.
  constexpr bool crashes_node() const { return takes_node_down() && scope == FaultScope::nodes; }
  constexpr bool cuts_power() const { return crashes_node() && needs.power; }
  // The node handles nothing until the fault ends.
  constexpr bool stops_node() const { return takes_node_down() || ended_by == FaultKind::resume; }
  constexpr bool blocks_links() const { return harm == FaultHarm::messages && ended_by; }
  constexpr bool is_repair() const { return harm == FaultHarm::none; }
};

std::span<const FaultRow> fault_rows();  // in the order of FaultKind
const FaultRow& row_of(FaultKind kind);
const FaultRow* find_fault_row(std::string_view name);  // null if no kind has that name
FaultKind kind_of(const Action& fault);
inline const FaultRow& row_of(const Action& fault) { return row_of(kind_of(fault)); }
// Returns a fault of that kind whose fields have their defaults.
Action blank_fault(FaultKind kind);

// Returns the words that follow the node's name, such as " is down", or "" if the fault affects it.
std::string_view unmet_need(const Action& fault, const NodeCondition& node);

// Calls `visit` with the fault's struct. That of the kinds from `drop` to `lie` is MessageFault.
template <class Visit>
decltype(auto) visit_fault(const Action& fault, Visit&& visit) {
  const auto* link = fault.as<faults::Link>();
  if (link != nullptr && link->messages) return visit(*link->messages);
  return std::visit(visit, fault.kind());
}

}  // namespace ordain
