#include "sim/world/lies.h"

#include "sim/world/byzantine_nodes.h"

namespace ordain {
namespace {

const char* counted_as(DeviationKind kind) {
  switch (kind) {
    case DeviationKind::omits:
      return "omission";
    case DeviationKind::lies:
      return "lie";
    case DeviationKind::equivocates:
      return "equivocation";
    case DeviationKind::replays:
      return "replay";
    default:
      return nullptr;
  }
}

}  // namespace

std::string why_honest(const Groups& groups, NodeId node) {
  const std::string name = groups.name(node);
  if (!groups.is_server(node)) return name + " is a client, and only servers can lie";
  return name + R"( is honest; add {"byzantine": ")" + name + R"("} first)";
}

std::vector<Payload> heard_messages(const NodeTable& table, uint32_t slot) {
  std::vector<Payload> out;
  for (const auto& entry : dynamic_cast<const ByzantineNodes&>(table).memory(slot).entries())
    out.push_back(entry.message);
  return out;
}

void record_deviation(detail::Environment& env, NodeId from, NodeId to, uint16_t channel,
                      const Deviation& deviation, uint64_t nth) {
  if (const char* kind = counted_as(deviation.kind)) env.count_fault(kind);
  env.trace.message(env.now(), EventKind::byzantine, static_cast<uint8_t>(deviation.kind), channel,
                    from, to, nth, 0, Payload::make(deviation));
}

}  // namespace ordain
