#include "sim/world/lies.h"

#include "sim/base/strings.h"
#include "sim/world/byzantine_nodes.h"
#include "sim/world/world_observer.h"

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

void note_deviator(detail::ActiveFaults& faults, NodeId server) {
  for (uint32_t index = 0; index < faults.all().size(); ++index) {
    StruckFault& fault = faults[index];
    if (!is_observed_rule(fault.id.rule) || fault.action.as<faults::Byzantine>() == nullptr)
      continue;
    if (is_listed(server, fault.nodes) && !is_listed(server, fault.deviated))
      fault.deviated.push_back(server);
  }
}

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

void record_deviation(detail::Environment& env, detail::ActiveFaults& faults, NodeId from,
                      NodeId to, uint16_t channel, const Deviation& deviation, uint64_t nth) {
  if (const char* kind = counted_as(deviation.kind)) {
    env.count_fault(kind);
    note_deviator(faults, from);
  }
  env.trace.message(env.now(), EventKind::byzantine, static_cast<uint8_t>(deviation.kind), channel,
                    from, to, nth, 0, Payload::make(deviation));
}

}  // namespace ordain
