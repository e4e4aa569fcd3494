#include "sim/run/export/event_sentence.h"

#include "sim/fault/fault_spec.h"
#include "sim/run/export/event_text.h"

namespace ordain {
namespace {

std::string partition_sentence(const TraceEvent& event, const Names& names) {
  const auto shape = static_cast<PartitionShape>(event.detail);
  const std::string side = event.note && !event.note->sides.empty()
                               ? node_list(event.note->sides.front(), names)
                               : side_text(event, names);
  if (shape != PartitionShape::isolate || side.empty()) return unnamed_event_text(event, names);
  return "partition " + strike_text(event.a) + " cuts " + side + " off from the others";
}

std::string heal_sentence(const TraceEvent& event) {
  const std::string which = strike_text(event.a);
  return which == "all" ? "all partitions heal" : "partition " + which + " heals";
}

std::string what_happens(const TraceEvent& event, const Names& names) {
  switch (event.kind) {
    case EventKind::crash:
      if (event.b == 0) return "crashes";
      return "crashes and loses " + count(event.b, "unsynced record");
    case EventKind::start:
      return "restarts";
    case EventKind::pause:
      return "pauses";
    case EventKind::resume:
      return "resumes";
    case EventKind::partition:
      return partition_sentence(event, names);
    case EventKind::heal:
      return heal_sentence(event);
    default:
      return unnamed_event_text(event, names);
  }
}

}  // namespace

bool is_notable(const TraceEvent& event) {
  switch (event.kind) {
    case EventKind::start:
      return event.a > 0;
    case EventKind::clock:
      return event.time.ns > 0 || event.note != nullptr;
    case EventKind::hold:
      return !event.payload;
    case EventKind::crash:
    case EventKind::pause:
    case EventKind::resume:
    case EventKind::slow:
    case EventKind::partition:
    case EventKind::heal:
    case EventKind::release:
    case EventKind::link:
    case EventKind::disk_fault:
    case EventKind::phase:
      return true;
    default:
      return false;
  }
}

std::string event_sentence(const TraceEvent& event, const Names& names) {
  const std::string text = what_happens(event, names) + fault_name_text(event);
  const bool names_its_links = event.note && !event.note->from.empty();
  return event.node.valid() && !names_its_links ? names.node(event.node) + " " + text : text;
}

}  // namespace ordain
