#include "tools/explorer/rejections.h"

#include <algorithm>
#include <utility>

#include "sim/base/hash.h"
#include "sim/core/message_parts.h"

namespace ordain::explorer {
namespace {

// Returns the seal of the first signature that its alleged signer has not made, or null.
const field_walk::Seal* forged_seal_in(const MessagePart& part) {
  const field_walk::Seal& seal = part.original.seal;
  if (part.kind == MessagePart::Kind::signature && seal.signer.valid() && !seal.is_valid)
    return &seal;
  for (const MessagePart& inner : part.parts) {
    if (const field_walk::Seal* found = forged_seal_in(inner)) return found;
  }
  return nullptr;
}

uint64_t node_state_hash(const World& world, NodeId node) {
  Encoder out;
  world.table(node).encode(world.slot(node), out);
  return hash_bytes(out.data(), out.size());
}

std::optional<Moment> rejection_of(const TraceEvent& delivery, uint32_t step, const Names& names) {
  const MessagePart message = parts_of(delivery.payload);
  const field_walk::Seal* seal = forged_seal_in(message);
  if (seal == nullptr) return std::nullopt;
  const std::string type(delivery.payload.name()), node = names.node(delivery.node);
  const std::string what =
      node + " rejects a forged " + type + " from " + names.node(delivery.peer);
  return Moment{.event = delivery.number,
                .step = step,
                .time = delivery.time,
                .node = delivery.node,
                .kind = enum_name(delivery.kind),
                .fact = "",
                .text = what,
                .why = "The signature of " + names.inside(seal->group).name(seal->signer) +
                       " in it is invalid.",
                .fold = what};
}

}  // namespace

std::optional<Moment> Rejections::take(const World& world, uint32_t step, const Names& names) {
  if (world.groups().subject() != TestSubject::protocol) return std::nullopt;
  const auto& events = world.trace().events();
  if (states_.empty()) {
    const auto is_byzantine = [](const TraceEvent& event) {
      return event.kind == EventKind::byzantine;
    };
    if (std::none_of(events.begin(), events.end(), is_byzantine)) return std::nullopt;
    for (NodeId node(0); node.value < world.size(); ++node.value)
      states_.push_back(node_state_hash(world, node));
    return std::nullopt;
  }
  bool has_changed = false;
  NodeId last;
  for (const TraceEvent& event : events) {
    if (!event.node.valid() || std::exchange(last, event.node) == event.node) continue;
    const uint64_t now = node_state_hash(world, event.node);
    has_changed |= std::exchange(states_[event.node.value], now) != now;
  }
  if (has_changed || events.size() != 1 || events[0].kind != EventKind::deliver ||
      world.is_faulty(events[0].node))
    return std::nullopt;
  return rejection_of(events[0], step, names);
}

}  // namespace ordain::explorer
