#include "sim/check/livelock.h"

#include <algorithm>

#include "sim/base/text.h"
#include "sim/check/by_node.h"
#include "sim/core/causal_step.h"

namespace ordain {

void LivelockDetector::on_fact(const FactEvent& event) {
  if (event.fact.is<CausalStep>()) return;
  last_fact_ = event.time;
  const std::string_view kind = event.fact.type->name;
  if (event.fact.is_progress()) on_progress();
  const auto place =
      std::lower_bound(now_.begin(), now_.end(), event.node.value,
                       [](const auto& entry, uint32_t node) { return entry.first < node; });
  if (place != now_.end() && place->first == event.node.value) {
    if (place->second == kind) return;  // still the same state
    place->second = kind;
  } else {
    now_.insert(place, {event.node.value, kind});
  }
  auto found = visits_.find(now_);
  if (found == visits_.end()) {
    if (visits_.size() >= kStates) return;
    found = visits_.emplace(now_, Visits{0, event.time, event.time}).first;
  }
  ++found->second.count;
  found->second.last = event.time;
  found->second.previous_event = std::exchange(found->second.last_event, event.event);
}

std::string LivelockDetector::describe() const { return describe_at(last_fact_); }

auto LivelockDetector::recurring(Time now) const -> const std::pair<const State, Visits>* {
  const auto most = std::max_element(
      visits_.begin(), visits_.end(),
      [](const auto& a, const auto& b) { return a.second.count < b.second.count; });
  if (most == visits_.end() || most->second.count <= kOften) return nullptr;
  const Visits& visits = most->second;
  const Duration period = (visits.last - visits.first) / static_cast<int64_t>(visits.count - 1);
  return (now - last_fact_) / static_cast<int64_t>(kOften) > period ? nullptr : &*most;
}

EventRange LivelockDetector::cycle_at(Time now) const {
  const auto* most = recurring(now);
  if (most == nullptr) return {};
  return {most->second.previous_event + 1, most->second.last_event + 1};
}

std::string LivelockDetector::describe_at(Time now) const {
  const auto* most = recurring(now);
  if (most == nullptr) return "";
  const Visits& visits = most->second;
  std::vector<std::string> nodes;
  for (const auto& [node, kind] : most->first) {
    nodes.push_back(name_of(NodeId(node)) + " " + std::string(kind));
  }
  return std::string("livelock: the same facts (").append(join(nodes, ", ")) + ") recurred " +
         std::to_string(visits.count - 1) + " times in " +
         format_seconds((visits.last - visits.first).ns);
}

}  // namespace ordain
