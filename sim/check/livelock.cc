#include "sim/check/livelock.h"

#include <algorithm>
#include <utility>

#include "sim/base/rng.h"
#include "sim/base/text.h"
#include "sim/check/by_node.h"
#include "sim/core/causal_step.h"

namespace ordain {
namespace {

uint64_t term_of_state(NodeId node, const FactType* kind) {
  return kind == nullptr ? 0 : mix64(kind->tag + node.value);
}

bool has_earlier_name(const std::pair<NodeId, const FactType*>& a,
                      const std::pair<NodeId, const FactType*>& b) {
  return std::pair(a.first, a.second->name) < std::pair(b.first, b.second->name);
}

}  // namespace

void LivelockDetector::on_progress() {
  if (visits_.empty()) return;
  visits_.clear();
  places_.clear();
}

void LivelockDetector::on_fact(const FactEvent& event) {
  if (event.fact.is<CausalStep>()) return;
  last_fact_ = event.time;
  if (event.fact.is_progress()) on_progress();
  auto own = std::partition_point(now_.begin(), now_.end(),
                                  [&](const auto& entry) { return entry.first < event.node; });
  if (own == now_.end() || own->first != event.node) own = now_.emplace(own, event.node, nullptr);
  const FactType* before = std::exchange(own->second, event.fact.type);
  const uint64_t change =
      term_of_state(event.node, event.fact.type) - term_of_state(event.node, before);
  if (change == 0) return;  // still the same state
  hash_ += change;
  uint32_t place = places_.find(hash_);
  if (place == NumberMap::kNone) {
    if (visits_.size() >= kStates) return;
    place = places_.at(hash_) = static_cast<uint32_t>(visits_.size());
    visits_.push_back({0, event.time, event.time});
  }
  Visits& visits = visits_[place];
  if (visits.count++ == kOften) visits.state = now_;
  visits.last = event.time;
  visits.previous_event = std::exchange(visits.last_event, event.event);
}

std::string LivelockDetector::describe() const { return describe_at(last_fact_); }

// Of states that came back equally often, it takes the first by their facts' names.
const LivelockDetector::Visits* LivelockDetector::recurring(Time now) const {
  const auto most =
      std::max_element(visits_.begin(), visits_.end(), [](const Visits& a, const Visits& b) {
        if (a.count != b.count) return a.count < b.count;
        return std::lexicographical_compare(b.state.begin(), b.state.end(), a.state.begin(),
                                            a.state.end(), has_earlier_name);
      });
  if (most == visits_.end() || most->count <= kOften) return nullptr;
  const Visits& visits = *most;
  const Duration period = (visits.last - visits.first) / static_cast<int64_t>(visits.count - 1);
  return (now - last_fact_) / static_cast<int64_t>(kOften) > period ? nullptr : &*most;
}

EventRange LivelockDetector::cycle_at(Time now) const {
  const auto* most = recurring(now);
  if (most == nullptr) return {};
  return {most->previous_event + 1, most->last_event + 1};
}

std::string LivelockDetector::describe_at(Time now) const {
  const auto* most = recurring(now);
  if (most == nullptr) return "";
  const Visits& visits = *most;
  std::vector<std::string> nodes;
  for (const auto& [node, kind] : visits.state) {
    nodes.push_back(name_of(node) + " " + std::string(kind->name));
  }
  return std::string("livelock: the same facts (").append(join(nodes, ", ")) + ") recurred " +
         std::to_string(visits.count - 1) + " times in " +
         format_seconds((visits.last - visits.first).ns);
}

}  // namespace ordain
