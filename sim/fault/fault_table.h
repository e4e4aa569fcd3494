// The table of all kinds of fault. Code asks a kind's row, and names its struct (action.h) only to
// read the fields.
#pragma once

#include <span>

#include "sim/fault/message_fault.h"
#include "sim/fault/node_condition.h"

namespace ordain {

BOOST_DEFINE_ENUM_CLASS(FaultKind, crash, restart, pause, resume, slow, wipe, disk, clock,
                        partition, heal, hold, release, link, kill, drop, delay, duplicate, reset,
                        lie, terminate, rolling_restart, upgrade, admin, stall, byzantine)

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
};

// The kinds of run that can inject a fault. `programs` are those of --bin.
struct FaultSupport {
  bool protocols = true, programs = true, clusters = true;
  bool live = true;  // unless its rule selects single messages
};

struct FaultRow {
  FaultKind kind{};
  ActionText text{};
  FaultScope scope = FaultScope::nodes;
  NodeNeeds needs{};
  bool lasts = false;                   // it may have a duration
  std::optional<FaultKind> ended_by{};  // the fault that ends it sooner
  FaultSupport support{};

  // Such a fault counts against max_down.
  constexpr bool takes_node_down() const { return ended_by == FaultKind::restart; }
};

std::span<const FaultRow> fault_rows();  // in the order of FaultKind
const FaultRow& row_of(FaultKind kind);
FaultKind kind_of(const Action& fault);
inline const FaultRow& row_of(const Action& fault) { return row_of(kind_of(fault)); }

// Returns the words that follow the node's name, such as " is down", or "" if the fault affects it.
std::string_view unmet_need(const Action& fault, const NodeCondition& node);

struct detail::StoredFault {
  static const LaterFaults& later(const Action& fault) { return fault.later_; }
};

// Calls `visit` with the fault's struct. That of the kinds from `drop` to `lie` is MessageFault.
template <class Visit>
decltype(auto) visit_fault(const Action& fault, Visit&& visit) {
  if (const auto& later = detail::StoredFault::later(fault)) return std::visit(visit, *later);
  const auto* link = fault.as<faults::Link>();
  if (link != nullptr && link->messages) return visit(*link->messages);
  return std::visit(visit, fault.kind());
}

}  // namespace ordain
