#include "sim/explore/variations/placement.h"

#include "sim/base/text.h"
#include "sim/run/export/event_text.h"

namespace ordain::variations {
namespace {

constexpr Duration kInstant = nanoseconds(1);

FaultRule server_rule(const Placement& fault, Duration length, uint32_t id) {
  const Target server{TargetKind::nodes, {fault.node}};
  if (fault.kind == PlacementKind::restart) length = kInstant;
  if (fault.kind == PlacementKind::client_death) length = {};
  FaultRule out{id, "", {}, faults::Crash{server}, length, length};
  if (fault.kind == PlacementKind::pause) out.action = faults::Pause{server};
  if (fault.kind == PlacementKind::isolate) out.action = faults::Partition{server};
  if (fault.name.empty()) {
    out.trigger.at = fault.point.time + kInstant;
    return out;
  }
  out.trigger.kind = TriggerKind::fact;
  out.trigger.step = fault.name;
  out.trigger.fact.node = fault.node;
  out.trigger.nth = static_cast<uint32_t>(fault.nth);
  out.trigger.after_writes = fault.after_writes;
  return out;
}

void override_message(const Placement& fault, Duration length, Overrides& out) {
  const auto set = [&](LinkAspect aspect, int64_t value) {
    out[{Stream::link, static_cast<uint8_t>(aspect), fault.node.value, fault.receiver.value,
         fault.nth}] = static_cast<uint64_t>(value);
  };
  if (fault.kind == PlacementKind::drop) return set(LinkAspect::drop, 1);
  if (fault.kind == PlacementKind::delay) return set(LinkAspect::delay, length.ns);
  set(LinkAspect::duplicate, 1);
  if (fault.kind == PlacementKind::late_duplicate) set(LinkAspect::duplicate_delay, length.ns);
}

std::string predicate_of(PlacementKind kind, const std::string& length) {
  switch (kind) {
    case PlacementKind::drop:
      return "is dropped";
    case PlacementKind::duplicate:
      return "is duplicated";
    case PlacementKind::delay:
      return "is delayed by " + length;
    case PlacementKind::late_duplicate:
      return "is duplicated, with a delay of " + length;
    case PlacementKind::isolate:
      return "is isolated for " + length;
    case PlacementKind::pause:
      return "is paused for " + length;
    case PlacementKind::restart:
      return "crashes and restarts at once";
    case PlacementKind::client_death:
      return "crashes, and never restarts";
    case PlacementKind::crash:
      break;
  }
  return "crashes for " + length;
}

}  // namespace

ScenarioChanges::ScenarioChanges(const Variation& variation, Duration length, uint32_t first_id) {
  for (const Placement& fault : variation) {
    if (is_message_fault(fault.kind)) {
      override_message(fault, length, overrides);
      continue;
    }
    rules.push_back(server_rule(fault, length, first_id++));
    if (fault.disk_crash == 0) continue;
    overrides[{Stream::disk, static_cast<uint8_t>(DiskAspect::lost), fault.node.value, 0,
               fault.disk_crash}] = fault.lost;
  }
}

std::string placement_text(const Placement& fault, Duration length, const Groups& nodes) {
  std::string out = "at " + format_seconds(fault.point.time.ns) + ", ";
  if (is_message_fault(fault.kind)) {
    out += fault.name + " from " + nodes.name(fault.node) + " to " + nodes.name(fault.receiver);
  } else {
    if (!fault.name.empty()) out += "while it handles " + fault.name + ", ";
    out += nodes.name(fault.node);
  }
  out += " " + predicate_of(fault.kind, format_duration(length));
  if (fault.unsynced == 0) return out;
  return out + "; it loses " + std::to_string(fault.lost) + " of " +
         count(fault.unsynced, "unsynced write");
}

}  // namespace ordain::variations
