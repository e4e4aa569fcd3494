#include "sim/explore/counterexample/standstill.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "sim/world/liveness_stop.h"
#include "sim/world/program_timers.h"

namespace ordain {

void Standstill::take(const TraceEvent& event) {
  constexpr uint64_t kLivenessPhase = 1;
  if (event.kind == EventKind::phase && event.a == kLivenessPhase) healed_ = event.time;
  if (event.kind == EventKind::crash) down_.emplace(event.node, event);
  if (event.kind == EventKind::start) down_.erase(event.node);
  if (event.kind == EventKind::operation) take_operation(event);
  if (!healed_) return;
  if (event.kind == EventKind::timer) {
    const ProgramWake wake = wake_by(names_.groups(), event.node, event.detail);
    if (wake == ProgramWake::none) take_input(event, names_.timer(event.node, event.detail));
    if (wake == ProgramWake::time_passed) take_input(event, "program");
  }
  if (event.kind == EventKind::deliver && event.payload && event.peer != event.node)
    take_input(event, single_line(event.payload.name()));
}

void Standstill::take_operation(const TraceEvent& event) {
  if (event.op.phase == OpPhase::ok) {
    waiting_.erase(event.node);
  } else if (event.op.phase == OpPhase::invoke) {
    Waiting& client = waiting_.try_emplace(event.node, Waiting{event, 0, 0, {}}).first->second;
    ++client.operations;
    ++client.open;
  } else if (const auto client = waiting_.find(event.node); client != waiting_.end()) {
    client->second.open -= std::min<uint64_t>(client->second.open, 1);
    client->second.latest = event.time;
  }
}

void Standstill::take_input(const TraceEvent& event, const std::string& name) {
  constexpr size_t kMostTypes = 256;  // a program may invent a type for each message
  auto known = std::find_if(types_.begin(), types_.end(), [&](const Recurring& one) {
    return one.kind == event.kind && one.name == name;
  });
  if (known == types_.end()) {
    if (types_.size() == kMostTypes) return;
    known = types_.insert(known, {event.kind, name});
  }
  inputs_.push_back(
      {event.time, event.node, event.peer, static_cast<uint32_t>(known - types_.begin())});
}

std::string Standstill::down_text() const {
  std::map<std::pair<Time, bool>, std::vector<NodeId>> by_crash;
  for (const auto& [node, crash] : down_) {
    if (names_.groups().is_server(node))
      by_crash[{crash.time, is_liveness_stop(crash)}].push_back(node);
  }
  std::vector<std::string> parts;
  parts.reserve(by_crash.size());
  for (const auto& [crash, nodes] : by_crash) {
    parts.push_back(node_list(nodes, names_, ", ") + (crash.second ? " (shut down" : " (crashed") +
                    " at " + format_seconds(crash.first.ns) + ")");
  }
  return parts.empty() ? "no server" : join(parts, "; ");
}

// A client is stuck if it has tried throughout the second half of the phase without a success, or
// if it is the one that the property waits for, which comes first.
std::string Standstill::stuck_text(Time middle, NodeId awaited) const {
  constexpr size_t kMostNamed = 2, kLongestRequest = 60;
  std::map<uint64_t, const Waiting*> stuck;  // by event
  for (const auto& [node, client] : waiting_) {
    const bool tries = client.first.time < middle && (client.open > 0 || client.latest >= middle);
    if (!down_.contains(node) && (tries || node == awaited))
      stuck[node == awaited ? 0 : client.first.number + 1] = &client;
  }
  std::vector<std::string> parts;
  for (const auto& [number, client] : stuck) {
    if (parts.size() == kMostNamed) {
      parts.push_back(count(stuck.size() - kMostNamed, "more client"));
      break;
    }
    const TraceEvent& first = client->first;
    const std::string request =
        first.op.fresh ? std::string(shown_function(first.op)) + " for the liveness check"
                       : with_story_words(operation_text(first.op), names_.groups());
    parts.push_back(
        names_.node(first.node) + "'s " + shortened(single_line(request), kLongestRequest) +
        " since " + format_seconds(first.time.ns) +
        (client->operations > 1 ? ", and " + count(client->operations - 1, "later request") : ""));
    if (client->open == 0 && client->latest < middle)
      parts.back() += ", given up at " + format_seconds(client->latest.ns);
  }
  return join(parts, "; ");
}

// The most frequent types come first, and only they have their nodes.
std::string Standstill::recurring_text(EventKind kind, Time middle) const {
  constexpr size_t kMostNamed = 4, kLongestList = 120;
  std::vector<Recurring> types = types_;
  for (const Input& input : inputs_) {
    Recurring& type = types[input.type];
    if (input.time < middle || type.kind != kind) continue;
    type.senders.insert(input.sender);
    type.nodes.insert(input.node);
    ++type.times;
  }
  std::multimap<uint64_t, const Recurring*, std::greater<>> by_times;
  for (const Recurring& type : types) {
    if (type.times > 1) by_times.emplace(type.times, &type);
  }
  const auto list = [&](const std::set<NodeId>& nodes) {
    return node_list({nodes.begin(), nodes.end()}, names_, ", ");
  };
  std::vector<std::string> parts, others;
  for (const auto& [times, type] : by_times) {
    if (parts.size() == kMostNamed) {
      others.push_back(type->name + " (" + std::to_string(times) + ")");
      continue;
    }
    const std::string head = kind == EventKind::timer
                                 ? "the " + type->name + " timer of "
                                 : type->name + " from " + list(type->senders) + " to ";
    parts.push_back(head + list(type->nodes) + " (" + count(times, "time") + ")");
  }
  if (!others.empty()) parts.push_back("also " + shortened(join(others, ", "), kLongestList));
  return join(parts, "; ");
}

// Timers are named only if no message recurs.
std::string Standstill::repeats_text(Time middle) const {
  const std::string since = "from " + format_seconds(middle.ns) + " on: ";
  const std::string messages = recurring_text(EventKind::deliver, middle);
  if (!messages.empty()) return since + messages;
  const std::string timers = recurring_text(EventKind::timer, middle);
  return since + (timers.empty() ? "no message and no timer" : "no message, only " + timers);
}

std::vector<StepReport> Standstill::reports(const Violation& violation) const {
  if (!healed_ || violation.kind != ViolationKind::liveness) return {};
  const Time middle = *healed_ + (violation.time - *healed_) / 2;
  std::vector<StepReport> out{{"down", down_text()}};
  if (std::string stuck = stuck_text(middle, violation.subject.node); !stuck.empty())
    out.push_back({"stuck", std::move(stuck)});
  out.push_back({"repeats", repeats_text(middle)});
  return out;
}

}  // namespace ordain
