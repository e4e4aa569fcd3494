#include "sim/explore/counterexample/standstill.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/run/export/event_text.h"
#include "sim/world/liveness_stop.h"

namespace ordain {

void Standstill::take(const TraceEvent& event) {
  constexpr uint64_t kLivenessPhase = 1;
  if (violation_.kind != ViolationKind::liveness) return;
  if (event.kind == EventKind::phase && event.a == kLivenessPhase)
    settled_ = event.time + (violation_.time - event.time) / 2;
  if (event.kind == EventKind::crash) down_.emplace(event.node, event);
  if (event.kind == EventKind::start) down_.erase(event.node);
  if (event.kind == EventKind::operation) take_operation(event);
  if (event.time < settled_) return;
  if (event.kind == EventKind::timer) count_step(event, names_.timer(event.node, event.detail));
  if (event.kind == EventKind::deliver && event.payload && event.peer != event.node)
    count_step(event, single_line(event.payload.name()));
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

void Standstill::count_step(const TraceEvent& event, const std::string& name) {
  constexpr size_t kMostKinds = 64;  // a program may invent a type for each message
  auto known = std::find_if(recurring_.begin(), recurring_.end(), [&](const Recurring& one) {
    return one.kind == event.kind && one.name == name;
  });
  if (known == recurring_.end()) {
    if (recurring_.size() == kMostKinds) return;
    known = recurring_.insert(known, {event.kind, name});
  }
  if (event.kind == EventKind::deliver) known->senders.insert(event.peer);
  known->nodes.insert(event.node);
  ++known->times;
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

// A client is stuck if it has tried throughout the second half of the phase without a success.
std::string Standstill::stuck_text() const {
  constexpr size_t kMostNamed = 2, kLongestRequest = 60;
  std::map<uint64_t, const Waiting*> stuck;  // by event
  for (const auto& [node, client] : waiting_) {
    if (!down_.contains(node) && client.first.time < settled_ &&
        (client.open > 0 || client.latest >= settled_))
      stuck[client.first.number] = &client;
  }
  std::vector<std::string> parts;
  for (const auto& [number, client] : stuck) {
    if (parts.size() == kMostNamed) {
      parts.push_back(count(stuck.size() - kMostNamed, "more client"));
      break;
    }
    const TraceEvent& first = client->first;
    const std::string request = with_story_words(operation_text(first.op), names_.groups());
    parts.push_back(
        names_.node(first.node) + "'s " + shortened(single_line(request), kLongestRequest) +
        " since " + format_seconds(first.time.ns) +
        (client->operations > 1 ? ", and " + count(client->operations - 1, "later request") : ""));
  }
  return join(parts, "; ");
}

// Timers are named only if no message recurs. Of many types, the frequent ones lose their nodes.
std::string Standstill::repeats_text() const {
  constexpr size_t kMostNamed = 4, kLongestList = 120;
  const auto list = [&](const std::set<NodeId>& nodes) {
    return node_list({nodes.begin(), nodes.end()}, names_, ", ");
  };
  const auto text_of = [&](EventKind kind) {
    std::vector<Recurring> shown = recurring_;
    std::erase_if(shown, [&](const Recurring& one) { return one.kind != kind || one.times < 2; });
    std::vector<std::string> frequent;
    while (shown.size() > kMostNamed) {
      const auto most =
          std::max_element(shown.begin(), shown.end(),
                           [](const auto& a, const auto& b) { return a.times < b.times; });
      frequent.push_back(most->name + " (" + std::to_string(most->times) + ")");
      shown.erase(most);
    }
    std::vector<std::string> parts;
    parts.reserve(shown.size() + 1);
    for (const Recurring& one : shown) {
      parts.push_back((kind == EventKind::timer
                           ? "the " + one.name + " timer of "
                           : one.name + " from " + list(one.senders) + " to ") +
                      list(one.nodes) + " (" + count(one.times, "time") + ")");
    }
    if (!frequent.empty()) parts.push_back("also " + shortened(join(frequent, ", "), kLongestList));
    return join(parts, "; ");
  };
  const std::string since = "from " + format_seconds(settled_.ns) + " on: ";
  if (const std::string messages = text_of(EventKind::deliver); !messages.empty())
    return since + messages;
  const std::string timers = text_of(EventKind::timer);
  return since + (timers.empty() ? "no message and no timer" : "no message, only " + timers);
}

std::vector<StepReport> Standstill::reports() const {
  if (settled_ == Time::max()) return {};
  std::vector<StepReport> out{{"down", down_text()}};
  if (std::string stuck = stuck_text(); !stuck.empty()) out.push_back({"stuck", std::move(stuck)});
  out.push_back({"repeats", repeats_text()});
  return out;
}

}  // namespace ordain
