#include "sim/core/vector_clock.h"

#include <algorithm>
#include <set>

namespace ordain {
namespace {

bool before_node(const VectorClock::Entry& entry, NodeId node) { return entry.node < node; }

}  // namespace

uint64_t VectorClock::at(NodeId node) const {
  const auto it = std::lower_bound(entries_.begin(), entries_.end(), node, before_node);
  return it != entries_.end() && it->node == node ? it->count : 0;
}

void VectorClock::tick(NodeId node) {
  const auto it = std::lower_bound(entries_.begin(), entries_.end(), node, before_node);
  if (it != entries_.end() && it->node == node) {
    ++it->count;
  } else {
    entries_.insert(it, {node, 1});
  }
}

void VectorClock::merge(const VectorClock& other) {
  auto mine = entries_.begin();
  for (const Entry& theirs : other.entries_) {
    mine = std::lower_bound(mine, entries_.end(), theirs.node, before_node);
    if (mine != entries_.end() && mine->node == theirs.node) {
      mine->count = std::max(mine->count, theirs.count);
    } else {
      mine = entries_.insert(mine, theirs);
    }
  }
}

bool is_message_event(EventKind kind) {
  return kind == EventKind::send || kind == EventKind::deliver || kind == EventKind::drop ||
         kind == EventKind::duplicate || kind == EventKind::corrupt;
}

bool is_node_event(EventKind kind) {
  switch (kind) {
    case EventKind::drop:
    case EventKind::duplicate:
    case EventKind::corrupt:
    case EventKind::partition:
    case EventKind::heal:
    case EventKind::hold:
    case EventKind::release:
    case EventKind::link:
    case EventKind::phase:
      return false;
    default:
      return true;
  }
}

MessageId message_of(const TraceEvent& event) {
  const bool at_receiver = event.kind == EventKind::deliver || event.kind == EventKind::drop;
  return at_receiver ? MessageId{event.peer, event.node, event.a}
                     : MessageId{event.node, event.peer, event.a};
}

VectorClock& CausalClocks::node_clock(NodeId node) {
  if (node.value >= nodes_.size()) nodes_.resize(node.value + 1);
  return nodes_[node.value];
}

// One copy arrives or is lost; the last one takes the record with it.
void CausalClocks::leave_network(const MessageId& id, VectorClock& into) {
  const auto it = messages_.find(id);
  if (it == messages_.end()) return;  // sent before the recording began
  into.merge(it->second.clock);
  if (--it->second.copies == 0) messages_.erase(it);
}

const VectorClock& CausalClocks::next(const TraceEvent& event, Count count) {
  if (event.kind == EventKind::duplicate || event.kind == EventKind::corrupt) {
    other_ = VectorClock();
    const auto it = messages_.find(message_of(event));
    if (it == messages_.end()) return other_;
    if (event.kind == EventKind::duplicate) ++it->second.copies;
    return it->second.clock;
  }
  if (event.kind == EventKind::drop) {
    other_ = VectorClock();
    leave_network(message_of(event), other_);
    return other_;
  }
  if (!is_node_event(event.kind) || !event.node.valid()) return other_ = VectorClock();
  VectorClock& own = node_clock(event.node);
  if (event.kind == EventKind::deliver) leave_network(message_of(event), own);
  if (count == Count::yes) own.tick(event.node);
  if (event.kind == EventKind::send)
    messages_.insert_or_assign(message_of(event), InFlight{own, 1});
  return own;
}

std::vector<bool> causal_past(const std::vector<TraceEvent>& events) {
  const bool somebodys =
      !events.empty() && is_node_event(events.back().kind) && events.back().node.valid();
  if (!somebodys) return std::vector<bool>(events.size(), true);
  std::vector<bool> out(events.size());
  std::set<NodeId> nodes{events.back().node};  // from here on backwards
  std::set<MessageId> heard;
  for (size_t i = events.size(); i-- > 0;) {
    const TraceEvent& event = events[i];
    if (!is_node_event(event.kind) || !event.node.valid()) continue;
    if (event.kind == EventKind::send && heard.count(message_of(event)) > 0) {
      nodes.insert(event.node);
    }
    out[i] = nodes.count(event.node) > 0;
    if (out[i] && event.kind == EventKind::deliver) heard.insert(message_of(event));
  }
  return out;
}

}  // namespace ordain
