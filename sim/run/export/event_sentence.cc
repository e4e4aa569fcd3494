#include "sim/run/export/event_sentence.h"

#include "sim/base/text.h"
#include "sim/base/text_encoding.h"
#include "sim/check/named_call.h"
#include "sim/core/vector_clock.h"
#include "sim/fault/fault_spec.h"
#include "sim/fault/maintenance.h"
#include "sim/fault/message_fault.h"
#include "sim/run/export/deviation_text.h"
#include "sim/run/export/event_text.h"
#include "sim/world/driver_node.h"
#include "sim/world/liveness_stop.h"
#include "sim/world/program_timers.h"

namespace ordain {
namespace {

constexpr uint64_t kAllFaults = ~uint64_t{0};

// Returns "from n1 to all servers".
std::string direction_phrase(const FaultNote& note, const Names& names) {
  const auto list = [&](const std::vector<NodeId>& nodes) {
    const bool all = nodes.size() > 2 && nodes == names.groups().servers();
    return all ? "all servers" : node_list(nodes, names, ", ");
  };
  if (note.from.size() > 1 && note.from == note.to) return "between " + list(note.from);
  return "from " + list(note.from) + " to " + list(note.to);
}

// Returns "loss and delay", the settings that a link or disk fault names.
std::string settings_phrase(const TraceEvent& event) {
  if (!event.note || event.note->settings.empty()) return "settings";
  return words(join(event.note->settings, " and "));
}

std::string partition_sentence(const TraceEvent& event, const Names& names) {
  const auto shape = static_cast<PartitionShape>(event.detail);
  const FaultNote* note = event.note.get();
  // The event has the shape of its rule, which may be random. Only a ring has no sides.
  if (shape == PartitionShape::ring || (shape == PartitionShape::random && note != nullptr &&
                                        note->sides.empty() && note->from.empty()))
    return "a partition lets each server reach only those near it in a ring";
  if (note != nullptr && !note->from.empty()) {
    return "a partition drops messages one way, " + direction_phrase(*note, names);
  }
  const bool has_sides = note != nullptr && !note->sides.empty();
  if (has_sides && shape != PartitionShape::isolate) {
    return "a partition " + separation_text(*note, names);
  }
  const std::string side =
      has_sides ? node_list(note->sides.front(), names, ", ") : side_text(event, names);
  if (side.empty()) return "a partition begins";
  return shape == PartitionShape::isolate ? "a partition isolates " + side
                                          : "a partition begins with " + side + " on one side";
}

std::string heal_sentence(const TraceEvent& event, const Names& names) {
  if (event.a == kAllFaults) return "all partitions heal";
  const FaultNote* note = event.note.get();
  if (note != nullptr && !note->from.empty()) {
    return "the one-way partition " + direction_phrase(*note, names) + " heals";
  }
  if (note == nullptr || note->sides.empty()) return "a partition heals";
  if (note->sides.size() == 2 && note->sides.front().size() == 1) {
    const std::string first = names.node(note->sides.front().front());
    const std::vector<NodeId>& others = note->sides.back();
    if (others.size() + 1 >= names.groups().servers().size())
      return "the partition around " + first + " heals";
    return "the partition between " + first + " and " + node_list(others, names, ", ") + " heals";
  }
  std::vector<std::string> sides;
  sides.reserve(note->sides.size());
  for (const std::vector<NodeId>& side : note->sides) sides.push_back(node_list(side, names));
  return "the partition " + join(sides, " | ") + " heals";
}

// Describes the beginning or the end of a hold or of a link fault.
std::string links_sentence(const TraceEvent& event, const Names& names) {
  if (event.note && !event.note->messages.empty()) return single_line(event.note->messages);
  std::string links = event.node.valid() ? " from " + names.node(event.node) : "";
  if (event.note && !event.note->from.empty()) links = " " + direction_phrase(*event.note, names);
  if (event.kind == EventKind::hold) return "messages" + links + " are delayed";
  if (event.kind == EventKind::release) {
    return (event.a == kAllFaults ? "all delayed messages" : "delayed messages" + links) +
           " are released";
  }
  if (event.detail == 1 && event.note && !event.note->effect.empty())
    return "messages" + links + " " + event.note->effect;
  return "the change of network " + settings_phrase(event) + links +
         (event.detail == 1 ? " begins" : " ends");
}

std::string clock_predicate(const TraceEvent& event) {
  const auto ns = static_cast<int64_t>(event.a);
  const std::string offset = ns == 0  ? "on time"
                             : ns > 0 ? approximate_duration({ns}) + " ahead"
                                      : approximate_duration({ns}).substr(1) + " behind";
  const auto ppm = static_cast<int64_t>(event.b);
  const std::string drift = "runs " + drift_text(ppm) + (ppm < 0 ? " slow" : " fast");
  switch (static_cast<ClockChange>(event.detail)) {
    case ClockChange::freeze:
      return "freezes";
    case ClockChange::thaw:
      return "resumes and is " + offset;
    case ClockChange::drift:
      return (event.b == 0 ? "stops drifting" : drift) + " and is " + offset;
    case ClockChange::jump:
      break;
  }
  if (event.note) return "jumps and is " + offset;
  return "is " + offset + (event.b == 0 ? "" : " and " + drift);
}

std::string slow_predicate(const TraceEvent& event) {
  if (event.a == 0 && event.b == 0) return "returns to normal speed";
  const std::string speed =
      " to " + format_ratio({static_cast<uint32_t>(event.b), 1'000'000}) + " of its speed";
  const std::string service =
      ": each message takes " + approximate_duration({static_cast<int64_t>(event.a)});
  return "slows down" + (event.b > 0 ? speed : "") + (event.a > 0 ? service : "");
}

std::string disk_fault_sentence(const TraceEvent& event, const std::string& node) {
  const std::string disk = node + "'s disk ";
  switch (static_cast<DiskFault>(event.detail)) {
    case DiskFault::torn_write:
      return disk + "leaves a record half-written";
    case DiskFault::lost_write:
      return disk + (is_wipe(event) ? "is wiped" : "loses a write");
    case DiskFault::lying_fsync:
      return disk + "acknowledges an fsync before the data is durable";
    case DiskFault::bit_rot:
      return disk + "corrupts a record";
    case DiskFault::read_error:
      return disk + "fails a read";
    case DiskFault::write_error:
      return disk + "fails a write";
    case DiskFault::full:
      return disk + "is full";
    case DiskFault::stall:
      return disk + "stalls on a write";
    case DiskFault::changed:
      if (event.note && !event.note->effect.empty()) return disk + event.note->effect;
      return disk + "changes its " + settings_phrase(event);
    case DiskFault::restored:
      break;
  }
  return disk + "fault ends";
}

std::string crash_predicate(const TraceEvent& event, const Names& names) {
  if (is_liveness_stop(event)) return "is shut down for the liveness check";
  if (event.note && event.note->is_exit) return "exits";
  if (event.detail != 0) return "is killed";
  if (names.groups()[0].naming.loses_power) {
    return event.note ? "loses power" : "is stopped after its failure";
  }
  if (event.b == 0) return "crashes";
  const std::string part = event.a == 0 ? "" : std::to_string(event.b) + " of ";
  return "crashes and loses " + part + count(event.a + event.b, "unsynced record");
}

std::string maintenance_sentence(const MaintenanceOrder& order, const std::string& node) {
  const std::string command = "the admin task " + order.subject + " for " + node;
  switch (order.step) {
    case MaintenanceStep::stop:
      return node + " receives " + order.subject +
             (order.context.empty() ? "" : " for " + order.context);
    case MaintenanceStep::wipe:
      return node + "'s disk is wiped for the admin task " + order.subject;
    case MaintenanceStep::install:
      return node + " changes to version " + order.subject;
    case MaintenanceStep::succeed:
      return command + " succeeds";
    case MaintenanceStep::fail:
      return command + " fails: it " + single_line(order.context);
    default:
      return command + " begins";
  }
}

std::string call_phrase(const TraceEvent& event) {
  return event.note && event.note->caller == event.node ? " " + single_line(event.note->call) : "";
}

std::string unsent_phrase(const TraceEvent& event) {
  return event.note && !event.note->messages.empty() ? "; " + single_line(event.note->messages)
                                                     : "";
}

std::string message_sentence(const TraceEvent& event, const Names& names) {
  const MessageId id = message_of(event);
  const std::string type(event.payload ? event.payload.name() : "a message");
  const std::string from = names.node(id.from);
  const std::string to = names.node(id.to);
  const std::string message = type + " from " + from + " to " + to;
  const auto cause = static_cast<DropCause>(event.detail);
  switch (event.kind) {
    case EventKind::send:
      if (event.payload.is<ServerCrashed>()) return "Ordain notifies the driver of a crash";
      return from + " sends " + type + " to " + to;
    case EventKind::deliver:
      if (event.payload.is<ServerCrashed>()) return to + " is notified of a crash";
      return to + " receives " + (event.b == 1 ? "a duplicate " : "") + type + " from " + from;
    case EventKind::drop:
      return message + " is lost" +
             (cause == DropCause::loss ? "" : " (" + drop_cause_text(event) + ")");
    case EventKind::duplicate:
      return message + " is duplicated";
    case EventKind::corrupt:
      return message + " is corrupted";
    default:
      return message + " is delayed";
  }
}

std::string log_text(const TraceEvent& event) {
  constexpr size_t kLongestLogLine = 300;
  return single_line(shortened(without_colours(event.payload.as<LogLine>().text), kLongestLogLine));
}

std::string servers_phrase(const OpEvent& op) {
  const check::NamedCall* call = check::named_call(op);
  if (call == nullptr || call->servers.empty()) return "";
  return (call->is_answered ? " on " : " with no response from ") +
         shortened(join(call->servers, ", "), 80);
}

std::string operation_predicate(const OpEvent& op) {
  if (op.phase == OpPhase::invoke) return "invokes " + operation_text(op);
  return "completes " + operation_text(op) + " (" + std::string(enum_name(op.phase)) + ")" +
         servers_phrase(op);
}

std::string stall_length(const TraceEvent& event) {
  const Duration length{static_cast<int64_t>(event.a)}, unit = milliseconds(1);
  return length.ns % unit.ns == 0 ? std::to_string(length.ns / unit.ns) + " ms"
                                  : format_duration(length);
}

std::string timer_predicate(const TraceEvent& event, const Names& names) {
  const ProgramWake wake = wake_by(names.groups(), event.node, event.detail);
  if (wake == ProgramWake::time_passed) return " wakes up";
  if (wake == ProgramWake::sync_returned) return "'s fsync returns";
  return "'s " + names.timer(event.node, event.detail) + " timer fires";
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
    case EventKind::byzantine:  // the others are parts of a handler
      return is_deviation(event, DeviationKind::begins);
    case EventKind::crash:
    case EventKind::pause:
    case EventKind::resume:
    case EventKind::slow:
    case EventKind::partition:
    case EventKind::heal:
    case EventKind::release:
    case EventKind::link:
    case EventKind::disk_fault:
    case EventKind::stall:
    case EventKind::maintenance:
    case EventKind::phase:
      return true;
    default:
      return false;
  }
}

std::string trigger_phrase(const TraceEvent& event) {
  if (!event.note || !event.note->trigger || event.note->ends) return "";
  const Trigger& trigger = *event.note->trigger;
  std::string cause = "the step " + trigger.step;
  if (trigger.fact.type != nullptr) cause = "the fact " + std::string(trigger.fact.type->name);
  if (const MessageTrigger* message = trigger.message.get()) {
    cause = (message->at_receiver ? "receiving " : "sending ") +
            (message->pattern.type == kAnyMessage ? "a message" : message->pattern.type);
  }
  return " (triggered by " + single_line(cause) + ")";
}

std::string liveness_sentence(const std::vector<NodeId>& core, bool ends_faults,
                              const Names& names) {
  constexpr size_t kMostNamed = 3;
  std::vector<NodeId> stopped = names.groups().servers();
  for (const NodeId node : core) std::erase(stopped, node);
  if (stopped.empty())
    return ends_faults ? "faults end, and the cluster must now make progress" : "";
  return (ends_faults ? "faults end; " : "") +
         (stopped.size() > kMostNamed ? count(stopped.size(), "server")
                                      : node_list(stopped, names, ", ")) +
         (stopped.size() == 1 ? " is" : " are") + " shut down, and the rest must make progress";
}

std::string event_sentence(const TraceEvent& event, const Names& names) {
  return unnamed_event_sentence(event, names) + fault_name_text(event);
}

std::string unnamed_event_sentence(const TraceEvent& event, const Names& names) {
  if (is_message_event(event.kind)) return message_sentence(event, names);
  const std::string node = event.node.valid() ? names.node(event.node) : "";
  switch (event.kind) {
    case EventKind::start:
      return node + (event.a == 0 ? " starts" : " restarts");
    case EventKind::crash:
      return node + " " + crash_predicate(event, names) + call_phrase(event) + unsent_phrase(event);
    case EventKind::pause:
      return node + " pauses";
    case EventKind::resume:
      return node + " resumes";
    case EventKind::stall:
      return node + " stalls for " + stall_length(event) +
             (event.note ? " " + event.note->call : "");
    case EventKind::byzantine:
      return deviation_sentence(event, names);
    case EventKind::slow:
      return node + " " + slow_predicate(event);
    case EventKind::clock:
      return node + "'s clock " + clock_predicate(event);
    case EventKind::disk_fault:
      return disk_fault_sentence(event, node);
    case EventKind::partition:
      return partition_sentence(event, names);
    case EventKind::heal:
      return heal_sentence(event, names);
    case EventKind::hold:
      return event.payload ? message_sentence(event, names) : links_sentence(event, names);
    case EventKind::release:
    case EventKind::link:
      return links_sentence(event, names);
    case EventKind::timer:
      return node + timer_predicate(event, names);
    case EventKind::write:
      return node + " writes " + count(event.b, "record") + " to its disk";
    case EventKind::durable:
      return node + "'s disk write becomes durable";
    case EventKind::operation:
      return node + " " + with_story_words(operation_predicate(event.op), names.groups());
    case EventKind::maintenance:
      return maintenance_sentence(event.payload.as<MaintenanceOrder>(), node);
    case EventKind::log:
      if (is_story_event(event)) return with_generated_names(log_text(event), names.groups());
      return node + " logs: " + log_text(event);
    case EventKind::phase:
      if (event.a != 1) return event.a == 0 ? "the safety phase begins" : "the run ends";
      return liveness_sentence(names.groups().servers(), true, names);
    default:  // a fact or an output file
      return node + " reports " + unnamed_event_text(event, names);
  }
}

}  // namespace ordain
